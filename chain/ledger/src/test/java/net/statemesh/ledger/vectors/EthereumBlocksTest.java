// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.vectors;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.evm.crypto.SignatureRecovery;
import net.statemesh.evm.interpreter.CodeCache;
import net.statemesh.evm.precompile.EthereumPrecompiles;
import net.statemesh.evm.precompile.Precompiles;
import net.statemesh.evm.transaction.SenderChecks;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.Genesis;
import net.statemesh.ledger.Ledger;
import net.statemesh.ledger.block.Header;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.block.Withdrawal;
import net.statemesh.ledger.execution.BlockBuilder;
import net.statemesh.ledger.execution.BlockPlan;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.ledger.execution.ExecutedBlock;
import net.statemesh.ledger.state.StateUndo;
import net.statemesh.ledger.store.InMemoryStore;
import net.statemesh.ledger.store.KeyValueStore.Durability;
import net.statemesh.ledger.store.Writes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tukaani.xz.XZInputStream;

/** Chains of ethereum/tests: whole headers, and the way back to the first state. */
@Tag("conformance")
@Tag("slow")
class EthereumBlocksTest {
    private static final Path FILE =
            Path.of(System.getProperty("statemesh.vectors"), "chain", "blocks", "cancun.jsonl.xz");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Precompiles PRECOMPILES = EthereumPrecompiles.cancun();
    private static final SignatureRecovery RECOVERY = SignatureRecovery.fastest();

    @Test
    void allBlocksHaveTheHeadersOfEthereum() throws Exception {
        int blocks = 0;
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(new XZInputStream(Files.newInputStream(FILE)), StandardCharsets.UTF_8))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                blocks += check(JSON.readTree(line));
            }
        }
        assertThat(blocks).isPositive();
    }

    private static int check(JsonNode chain) throws Exception {
        String name = chain.get("name").asText();
        long chainId = chain.get("chainId").asLong();
        Engine engine =
                new Engine(chainId, new SenderChecks(chainId, true, RECOVERY), PRECOMPILES, new CodeCache(1 << 24));
        InMemoryStore store = new InMemoryStore();
        Ledger ledger = Ledger.open(store, engine, genesis(chainId, chain.get("alloc")));
        List<Word> roots = new ArrayList<>(List.of(ledger.head().stateRoot()));
        Map<Long, Word> hashes =
                new HashMap<>(Map.of(0L, Word.ofHex(chain.get("genesis").asText())));
        for (JsonNode block : chain.get("blocks")) {
            Header expected =
                    Header.decode(Bytes.ofHex(block.get("header").asText()).shared());
            Writes writes = new Writes();
            ExecutedBlock found = BlockBuilder.build(
                    engine, store, expected.number(), plan(engine, expected, block), hashes::get, writes);
            assertThat(found.header()).as(name).isEqualTo(expected);
            store.write(writes, Durability.PROCESS);
            hashes.put(expected.number(), found.hash());
            roots.add(expected.stateRoot());
        }
        for (int number = roots.size() - 1; number > 0; number--) {
            Writes writes = new Writes();
            assertThat(StateUndo.write(store, number, writes)).as(name).isEqualTo(roots.get(number - 1));
            store.write(writes, Durability.PROCESS);
        }
        return roots.size() - 1;
    }

    private static BlockPlan plan(Engine engine, Header header, JsonNode block) throws Exception {
        List<SignedTransaction> transactions = new ArrayList<>();
        for (JsonNode encoded : block.get("txs")) {
            transactions.add(SignedTransaction.read(Bytes.ofHex(encoded.asText()), engine.checks()));
        }
        List<Withdrawal> withdrawals = new ArrayList<>();
        for (JsonNode each : block.get("wd")) {
            withdrawals.add(new Withdrawal(
                    0,
                    0,
                    Address.ofHex(each.get(0).asText()),
                    Long.parseUnsignedLong(each.get(1).asText())));
        }
        return new BlockPlan(
                header.timestampSeconds(),
                header.coinbase(),
                header.gasLimit(),
                header.baseFee(),
                header.prevRandao(),
                header.extraData(),
                header.parentBeaconRoot(),
                header.excessBlobGas(),
                List.of(),
                transactions,
                withdrawals,
                header.withdrawalsRoot());
    }

    private static Genesis genesis(long chainId, JsonNode alloc) throws IOException {
        Map<Address, Genesis.Allocation> accounts = new HashMap<>();
        alloc.properties().forEach(entry -> {
            JsonNode account = entry.getValue();
            Map<Word, Word> storage = new HashMap<>();
            account.get("storage")
                    .properties()
                    .forEach(slot -> storage.put(
                            Word.ofHex(slot.getKey()),
                            Word.ofHex(slot.getValue().asText())));
            accounts.put(
                    Address.ofHex(entry.getKey()),
                    new Genesis.Allocation(
                            Word.ofHex(account.get("nonce").asText()).w0(),
                            Word.ofHex(account.get("balance").asText()),
                            Bytes.ofHex(account.get("code").asText()),
                            storage));
        });
        return new Genesis(chainId, 0, 30_000_000, Word.ONE, Bytes.EMPTY, 0, accounts, List.of());
    }
}
