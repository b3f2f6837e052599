// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.validator.pool.PoolLimits;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** Transactions that wait for a block, where users of other nodes have reported mistakes; each test names the report. */
class WaitingTransactionsTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String OWNER = SmallChain.OWNER.address().toString();

    private static String signed(long nonce, long maxGwei) {
        return new TransactionDraft(
                        SmallChain.CHAIN_ID,
                        nonce,
                        Word.ZERO,
                        Word.of(maxGwei * 1_000_000_000),
                        21_000,
                        Optional.of(SmallChain.GUEST.address()),
                        Word.ONE,
                        Bytes.EMPTY)
                .sign(SmallChain.OWNER)
                .toString();
    }

    /** MetaMask/metamask-mobile#3924: a gap in the nonces was counted over, and the wallet was stuck. */
    @Test
    void pendingNonceStopsAtTheFirstGap() throws Exception {
        SmallChain chain = new SmallChain(Programs.all());
        chain.result("eth_sendRawTransaction", signed(0, 1));
        chain.result("eth_sendRawTransaction", signed(2, 1));
        assertThat(chain.result("eth_getTransactionCount", OWNER, "pending").asText())
                .isEqualTo("0x1");
        chain.result("eth_sendRawTransaction", signed(1, 1));
        assertThat(chain.result("eth_getTransactionCount", OWNER, "pending").asText())
                .isEqualTo("0x3");
        assertThat(chain.result("eth_getTransactionCount", OWNER, "latest").asText())
                .isEqualTo("0x0");
    }

    /** besu-eth/besu#5757, #5368: a limit for each sender was an error without its reason; #5881: it left gaps, and blocks were empty. */
    @Test
    void limitForASenderNamesItselfAndLeavesNoGap() throws Exception {
        SmallChain chain =
                new SmallChain(Programs.all(), Dispatcher.Limits.DEFAULT, new PoolLimits(100, 1 << 20, 3, 10));
        for (int nonce = 0; nonce < 3; nonce++) {
            chain.result("eth_sendRawTransaction", signed(nonce, 1));
        }
        assertThat(chain.ask("eth_sendRawTransaction", signed(3, 1))
                        .at("/error/message")
                        .asText())
                .contains("txpool is full", "3 pending transactions", "one account");
        assertThat(chain.ask("eth_sendRawTransaction", signed(99, 1))
                        .at("/error/message")
                        .asText())
                .startsWith("nonce too high")
                .contains("at most 10");
        assertThat(chain.block().transactions()).hasSize(3);
        chain.result("eth_sendRawTransaction", signed(3, 1));
        assertThat(chain.block().transactions()).hasSize(1);
    }

    /** besu-eth/besu#5615: whole transactions of a subscription had no type. */
    @Test
    void announcedTransactionIsTheOneThatIsFound() throws Exception {
        SmallChain chain = new SmallChain(Programs.all());
        List<JsonNode> heard = new ArrayList<>();
        Subscriptions subscriptions = new Subscriptions(message -> heard.add(parsed(message)), new Budget(10));
        subscriptions.answer(
                "eth_subscribe",
                new Arguments(
                        JSON.createArrayNode().add("newPendingTransactions").add(true)));
        subscriptions.answered();
        chain.dispatcher.newTransactions().listen(transaction -> subscriptions.pending(List.of(transaction)));
        String hash = chain.result("eth_sendRawTransaction", signed(0, 1)).asText();
        JsonNode announced = heard.getFirst().at("/params/result");
        assertThat(announced).isEqualTo(chain.result("eth_getTransactionByHash", hash));
        assertThat(announced.get("type").asText()).isEqualTo("0x2");
    }

    private static JsonNode parsed(byte[] message) {
        try {
            return JSON.readTree(message);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Wallets decide by these words. */
    @Test
    void refusalsHaveTheWordsThatWalletsKnow() throws Exception {
        SmallChain chain = new SmallChain(Programs.all());
        chain.result("eth_sendRawTransaction", signed(0, 5));
        assertThat(message(chain, signed(0, 5))).contains("already known transaction");
        assertThat(message(chain, signed(0, 2))).contains("replacement transaction underpriced");
        chain.block();
        assertThat(message(chain, signed(0, 9))).contains("nonce too low");
        assertThat(message(chain, signed(1, 0))).contains("max fee per gas less than block base fee");
        assertThat(message(chain, "0x02c0")).contains("rlp");
        assertThat(message(chain, "0x")).isNotEmpty();
    }

    private static String message(SmallChain chain, String transaction) throws Exception {
        JsonNode error = chain.ask("eth_sendRawTransaction", transaction).get("error");
        assertThat(error.get("code").asInt()).isEqualTo(-32000);
        return error.get("message").asText();
    }

    /** What a wallet would else ask for one by one. */
    @Test
    void filledTransactionHasWhatASignatureNeeds() throws Exception {
        SmallChain chain = new SmallChain(Programs.all());
        chain.result("eth_sendRawTransaction", signed(0, 1));
        JsonNode tx = chain.result(
                        "eth_fillTransaction",
                        Map.of("from", OWNER, "to", Programs.WRITES_MUCH.toString(), "value", "0x0"))
                .get("tx");
        assertThat(tx.get("nonce").asText()).isEqualTo("0x1");
        assertThat(tx.get("maxFeePerGas").asText()).isEqualTo("0x77359400");
        assertThat(tx.get("gas"))
                .isEqualTo(
                        chain.result("eth_estimateGas", Map.of("from", OWNER, "to", Programs.WRITES_MUCH.toString())));
        assertThat(chain.ask("eth_fillTransaction", Map.of("from", OWNER, "to", OWNER, "chainId", "0x1"))
                        .at("/error/message")
                        .asText())
                .contains("this chain has 0x7");
    }

    @Test
    void sendingCanAnswerWithTheReceipt() throws Exception {
        SmallChain chain = new SmallChain(Programs.all());
        try (ExecutorService client = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<JsonNode> receipt = client.submit(() -> chain.result("eth_sendRawTransactionSync", signed(0, 1)));
            Awaitility.await().until(() -> chain.pool().size() == 1);
            chain.block();
            assertThat(receipt.get().get("blockNumber").asText()).isEqualTo("0x1");
        }
        JsonNode late = chain.ask("eth_sendRawTransactionSync", signed(1, 1), 1).get("error");
        assertThat(late.get("code").asInt()).isEqualTo(4);
        assertThat(late.get("data").asText()).hasSize(66);
    }

    @Test
    void configurationNamesTheRules() throws Exception {
        JsonNode config = new SmallChain(Programs.all()).result("eth_config").get("current");
        assertThat(config.at("/precompiles/ECREC").asText()).endsWith("01");
        assertThat(config.get("forkId").asText()).matches("0x[0-9a-f]{8}");
    }
}
