// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import net.statemesh.cli.output.Console;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainState;
import net.statemesh.client.KeyFile;
import net.statemesh.client.Submission;
import net.statemesh.contracts.Bond;
import net.statemesh.contracts.ContractsV3;
import net.statemesh.contracts.RegistryCalls;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.launcher.chain.NetworkConnection;
import net.statemesh.launcher.control.ControlProgress;
import net.statemesh.machine.FreePorts;
import net.statemesh.validator.NetworkFiles;
import net.statemesh.validator.ValidatorConfig;
import net.statemesh.validator.ValidatorProcess;
import net.statemesh.validator.core.Protocol;
import net.statemesh.validator.genesis.DevNetwork;
import net.statemesh.validator.genesis.NetworkAccess;
import net.statemesh.validator.gossip.NodeKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator who has only a network file locks a bond on a real chain, and gets it back. */
class NodeBondTest {
    private static final String ZONE = "eu-1";
    private static final BigInteger BOND_WEI = DevNetwork.coins(10).toBigInteger();
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final SigningKey payer = KeyFile.generate();
    private final SigningKey nodeKey = KeyFile.generate();
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
    private final Steps steps = new Steps(new Console(out, out, false, false, false), TIMEOUT);

    @TempDir
    Path folder;

    @Test
    void theBondIsPaidOnceAndReturnedWhenTheZoneReleasesIt() throws IOException, InterruptedException {
        List<String> listeners =
                FreePorts.several(2).stream().map(port -> "127.0.0.1:" + port).toList();
        Path file = network(
                "network.json",
                payer,
                new NetworkAccess(List.of(NodeKey.in(folder).id() + "@" + listeners.getFirst()), null));
        Path other = network("other.json", nodeKey, NetworkAccess.NONE);
        Optional<String> rpc = Optional.of("http://" + listeners.getLast());
        try (ValidatorProcess _ = ValidatorProcess.start(new ValidatorConfig(
                        folder,
                        file,
                        folder.resolve("validator.key"),
                        listeners.getFirst(),
                        null,
                        List.of(),
                        listeners.getLast(),
                        null,
                        null,
                        1000,
                        0,
                        0));
                NetworkConnection connection = connection(file);
                NetworkConnection wrong = connection(other)) {
            lockAndRelease(connection.open(Optional.empty()));

            assertThat(connection.open(rpc).url()).isEqualTo(rpc.get());
            assertThatThrownBy(() -> wrong.open(rpc)).hasMessageContaining("follows another chain");
            assertThatThrownBy(() -> wrong.open(Optional.empty())).hasMessageContaining("can be reached");
        }
        assertThat(folder.resolve("sync")).doesNotExist();
    }

    private void lockAndRelease(ChainClient chain) throws InterruptedException {
        NodeBond bond = new NodeBond(chain, ZONE, payer, steps);
        bond.lock(nodeKey, BOND_WEI);
        bond.lock(nodeKey, BOND_WEI);
        assertThat(ChainState.at(chain).nonce(payer.address())).isEqualTo(1);
        assertThatThrownBy(() -> new NodeBond(chain, ZONE, nodeKey, steps).lock(nodeKey, BOND_WEI))
                .hasMessageContaining("has already paid");

        register(
                chain,
                RegistryCalls.createRegion("europe"),
                RegistryCalls.createZone(ZONE, "europe"),
                RegistryCalls.setLive(ZONE, true),
                RegistryCalls.admit(ZONE, "n1", nodeKey.address()));
        assertThat(bond.release(nodeKey.address(), Duration.ZERO)).isFalse();
        bond.lock(nodeKey, BOND_WEI);
        assertThat(ChainState.at(chain).bonds().bondOf(ZONE, nodeKey.address()))
                .contains(new Bond(payer.address(), Word.of(BOND_WEI), Optional.empty()));

        register(chain, RegistryCalls.revoke(ZONE, nodeKey.address()));
        leaveWithoutAndWithTheOwnerKey(chain);
        assertThat(bond.release(nodeKey.address(), TIMEOUT)).isTrue();
        assertThat(ChainState.at(chain).balanceWei(ContractsV3.BONDS.address())).isZero();
        assertThat(printed.toString(StandardCharsets.UTF_8))
                .contains("its notice period ends at")
                .containsOnlyOnce("10 MESH is returned to " + payer.address());
    }

    private void leaveWithoutAndWithTheOwnerKey(ChainClient chain) throws InterruptedException {
        BondRecord record = new BondRecord(
                ZONE, nodeKey.address().toString(), payer.address().toString(), "");
        BondReturn leave = new BondReturn(null, Optional.empty(), steps);

        assertThat(leave.release(record, Optional.empty(), chain)).isFalse();
        assertThat(printed.toString(StandardCharsets.UTF_8))
                .contains("use the key of " + payer.address(), "sudo statemesh node leave --owner-key FILE");
        assertThat(leave.release(record, Optional.of(payer), chain)).isTrue();
        assertThat(leave.release(record, Optional.empty(), chain)).isTrue();
    }

    private void register(ChainClient chain, Bytes... calls) {
        Submission submission = new Submission(
                chain::call,
                payer,
                Optional.of(ContractsV3.REGISTRY.address()),
                BigInteger.ZERO,
                RegistryCalls.multicall(List.of(calls)));
        assertThat(chain.awaitReceipt(submission.send(submission.estimate(150_000)))
                        .path("status")
                        .asText())
                .isEqualTo("0x1");
    }

    private Path network(String name, SigningKey funded, NetworkAccess access) {
        Address signer = KeyFile.readOrMake(folder.resolve("validator.key")).address();
        NetworkFiles.write(
                folder.resolve(name),
                DevNetwork.of("test", Instant.now().getEpochSecond(), List.of(signer), List.of(funded.address()))
                        .startingAt(Protocol.LATEST),
                access);
        return folder.resolve(name);
    }

    private NetworkConnection connection(Path file) {
        return new NetworkConnection(file, folder.resolve("sync"), new ControlProgress(_ -> {}, _ -> {}, TIMEOUT));
    }
}
