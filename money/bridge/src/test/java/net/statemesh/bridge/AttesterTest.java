// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import net.statemesh.bridge.attest.Attester;
import net.statemesh.bridge.attest.FileTransferStore;
import net.statemesh.bridge.attest.TransferStore;
import net.statemesh.bridge.route.Direction;
import net.statemesh.bridge.route.Transfer;
import net.statemesh.client.ChainClient;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.MemoryChain;
import net.statemesh.payments.evm.Rpc;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AttesterTest {
    private final World world = new World();
    private final MemoryStore store = new MemoryStore();

    @Test
    void aSourceThatHasStoppedIsReported() {
        Attester attester = attester(store, world.foreign, new MemoryChain(world.foreign));
        world.deposit(1);
        attester.catchUp();
        world.advance(901);
        assertThatThrownBy(attester::catchUp).hasMessageContaining("minutes behind another");
        assertThat(attester.attestation(0)).isEmpty();
    }

    @Test
    void anEmptyResultForMissingStateLosesNothing() {
        AtomicBoolean missing = new AtomicBoolean();
        Attester attester = attester(
                store,
                (method, params) -> method.equals("eth_call") && missing.getAndSet(false)
                        ? Json.tree(Map.of("result", "0x"))
                        : world.foreign.exchange(method, params));
        world.deposit(1);
        attester.catchUp();
        world.deposit(2);
        missing.set(true);
        assertThatThrownBy(attester::catchUp).hasMessageContaining("fewer transfers");
        attester.catchUp();
        assertThat(attester.attestation(1)).isPresent();
    }

    @Test
    void aForgedLogInAGenuineBlockHalts() {
        World fake = new World();
        fake.deposit(700);
        world.deposit(1);
        Rpc poisoned =
                (method, params) -> (method.equals("eth_getLogs") ? fake : world).foreign.exchange(method, params);
        assertThatThrownBy(attester(store, poisoned, world.foreign)::catchUp)
                .hasMessageContaining("disagree about the transfers");
        assertThatThrownBy(attester(store, world.foreign, world.foreign)::catchUp)
                .hasMessageContaining("halted");
    }

    @Test
    void aFinalizedBlockThatChangesHalts() {
        world.deposit(1);
        attester(store, world.foreign).catchUp();
        World fork = new World();
        assertThatThrownBy(attester(store, fork.foreign)::catchUp).hasMessageContaining("finalized block fell");
        fork.deposit(2);
        fork.advance(1);
        assertThatThrownBy(attester(store, fork.foreign)::catchUp).hasMessageContaining("was replaced");
    }

    @Test
    void anEmptyResultFromALaggingLogIndexLosesNothing() {
        world.deposit(5);
        AtomicBoolean lagging = new AtomicBoolean(true);
        Attester attester = attester(
                store,
                (method, params) -> method.equals("eth_getLogs") && lagging.getAndSet(false)
                        ? Json.tree(Map.of("result", List.of()))
                        : world.foreign.exchange(method, params));
        assertThatThrownBy(attester::catchUp).hasMessageContaining("omits logs");
        attester.catchUp();
        assertThat(attester.attestation(0)).isPresent();
    }

    @Test
    void theLogRangeShrinksToAProvidersLimit() {
        IntStream.range(0, 300).forEach(_ -> world.advance(1));
        world.deposit(5);
        Attester attester = attester(store, (method, params) -> {
            JsonNode filter = Json.tree(params).path(0);
            long blocks = ChainClient.number(filter.path("toBlock")).longValue()
                    - ChainClient.number(filter.path("fromBlock")).longValue()
                    + 1;
            return blocks > 30
                    ? MemoryChain.error("range " + blocks + " is too wide", Bytes.EMPTY)
                    : world.foreign.exchange(method, params);
        });
        assertThatThrownBy(attester::catchUp).hasMessageContaining("range 100 ");
        assertThatThrownBy(attester::catchUp).hasMessageContaining("range 50 ");
        attester.catchUp();
        assertThat(attester.attestation(0)).isPresent();
    }

    @Test
    void aVaultThatLacksTheTokensGetsNoSignature() {
        world.deposit(5);
        world.callToken("seize", World.ROUTE.foreign().gateway(), 1);
        assertThatThrownBy(attester(store, world.foreign)::catchUp).hasMessageContaining("do not back");
    }

    @Test
    void theStoreSurvivesATornWriteAndSignsNothingDamaged(@TempDir Path folder) throws IOException {
        for (int id = 0; id < 2; id++) {
            world.deposit(5 + id);
            try (FileTransferStore files = new FileTransferStore(folder, World.ROUTE.foreign())) {
                assertThat(files.progress().count()).isEqualTo(id);
                attester(files, world.foreign).catchUp();
                assertThat(files.get(id)).isEqualTo(new Transfer(id, World.USER.address(), 5 + id, Word.ZERO));
            }
            Files.write(folder.resolve("transfers"), new byte[70], StandardOpenOption.APPEND);
        }
        Files.write(folder.resolve("transfers"), new byte[3], StandardOpenOption.WRITE);
        try (FileTransferStore files = new FileTransferStore(folder, World.ROUTE.foreign())) {
            assertThatThrownBy(() -> attester(files).attestation(0)).hasMessageContaining("damaged");
            files.halt("a test says so");
            assertThatThrownBy(() -> attester(files).attestation(1)).hasMessageContaining("a test says so");
        }
        assertThatThrownBy(() -> new FileTransferStore(folder, World.ROUTE.home()))
                .hasMessageContaining("another route");
    }

    private static Attester attester(TransferStore store, Rpc... sources) {
        return World.attester(0, Direction.DEPOSIT, store, sources);
    }
}
