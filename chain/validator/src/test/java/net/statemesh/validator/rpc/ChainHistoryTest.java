// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.trie.MerkleTrie;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.block.SystemCall;
import net.statemesh.ledger.execution.ExecutedBlock;
import org.junit.jupiter.api.Test;

/** System logs, upgrades and pruned blocks as clients see them. */
class ChainHistoryTest {
    private static final Address COUNTER = new Address(0, 1, 1);
    /** Counts its calls and returns the count. With input, it logs the count too. */
    private static final String CODE = "5f54600101 805f55 5f52 3615 601357 60205fa0 5b 60205ff3".replace(" ", "");

    private static final SystemCall SILENT = new SystemCall(COUNTER, Word.ZERO, Bytes.EMPTY);
    private static final SystemCall LOGGING = new SystemCall(COUNTER, Word.ONE, Bytes.ofHex("01"));

    @Test
    void cancunBlocksHaveNoSystemTransactions() throws Exception {
        ExecutedBlock block = new SmallChain(Map.of(COUNTER, CODE)).block(LOGGING);
        assertThat(block.calls().getFirst().logs()).hasSize(1);
        assertThat(block.header().receiptsRoot()).isEqualTo(MerkleTrie.EMPTY_ROOT);
    }

    @Test
    void systemLogsHaveTransactionsReceiptsAndTraces() throws Exception {
        SmallChain chain = new SmallChain(Map.of());
        chain.send(SmallChain.OWNER, Optional.of(COUNTER), 100_000, 0, "01");
        chain.upgrade(Map.of(COUNTER, Bytes.ofHex(CODE)), SILENT, LOGGING, SILENT, LOGGING, SILENT);
        JsonNode logs = chain.result("eth_getLogs", Map.of("address", COUNTER.toString()));
        assertThat(logs.findValuesAsText("data")).map(Long::decode).containsExactly(2L, 4L, 6L);
        assertThat(logs.findValuesAsText("logIndex")).containsExactly("0x0", "0x1", "0x2");
        for (JsonNode log : logs) {
            String hash = log.get("transactionHash").asText();
            assertThat(chain.result("eth_getTransactionReceipt", hash).get("logs"))
                    .containsExactly(log);
            assertThat(chain.result("debug_traceTransaction", hash, Map.of("tracer", "callTracer"))
                            .get("output"))
                    .isEqualTo(log.get("data"));
        }
        assertThat(chain.result("eth_getBlockReceipts", "latest")
                        .get(0)
                        .get("effectiveGasPrice")
                        .asText())
                .isEqualTo("0x0");
    }

    @Test
    void systemTransactionCannotBeSubmitted() throws Exception {
        SmallChain chain = new SmallChain(Map.of(COUNTER, CODE));
        Bytes raw = chain.upgrade(Map.of(), LOGGING).transactions().getFirst().encoded();
        assertThatThrownBy(() -> SignedTransaction.read(raw, chain.engine().checks()))
                .isInstanceOf(InvalidTransactionException.class);
    }

    @Test
    void callRunsUnderTheRulesOfItsBlock() throws Exception {
        SmallChain chain = new SmallChain(Map.of(COUNTER, "5f1e"));
        chain.upgrade(Map.of());
        Map<String, String> call = Map.of("to", COUNTER.toString());
        assertThat(chain.ask("eth_call", call, "0x0").at("/error/message").asText())
                .contains("invalid opcode");
        assertThat(chain.result("eth_call", call, "0x1").asText()).isEqualTo("0x");
        assertThat(chain.result("eth_config").at("/current/precompiles")).hasSize(18);
    }

    @Test
    void prunedBlocksAreReportedAndNeverLookEmpty() throws Exception {
        SmallChain chain = new SmallChain(Map.of(COUNTER, CODE));
        chain.upgrade(Map.of());
        String filter = chain.result("eth_newBlockFilter").asText();
        while (chain.ledger.head().number() < 266) {
            chain.block(LOGGING);
        }
        chain.ledger.forgetStatesBefore(266, 300);
        chain.ledger.forgetBlocksBefore(266, 300);
        assertThat(List.of(
                        chain.ask("eth_getBlockByNumber", "0x9", false),
                        chain.ask("eth_getLogs", Map.of("fromBlock", "0x0")),
                        chain.ask("eth_getFilterChanges", filter),
                        chain.ask("debug_traceBlockByNumber", "0xa")))
                .allSatisfy(response ->
                        assertThat(response.at("/error/code").asInt()).isEqualTo(RpcException.PRUNED));
        assertThat(chain.result("eth_getLogs", Map.of("fromBlock", "earliest"))).hasSize(257);
        assertThat(chain.result("eth_feeHistory", 1_000, "latest")
                        .get("oldestBlock")
                        .asText())
                .isEqualTo("0xa");
        assertThat(chain.result("eth_capabilities").at("/logs/oldestBlock").asText())
                .isEqualTo("0xa");
        assertThat(chain.result("eth_getBlockByNumber", "0x0", false).has("hash"))
                .isTrue();
        assertThat(chain.result("eth_config").at("/current/activationTime").asLong())
                .isEqualTo(1_001);
    }
}
