// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Requests that are too much, or none at all: each gets an error that says what is accepted. */
class RequestLimitsTest {
    private static String batch(int requests) {
        return "["
                + String.join(
                        ",", Collections.nCopies(requests, "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"eth_chainId\"}"))
                + "]";
    }

    private static String error(JsonNode answer, int code) {
        assertThat(answer.at("/error/code").asInt()).as("%s", answer).isEqualTo(code);
        return answer.at("/error/message").asText();
    }

    @Test
    void whatIsNoRequestIsToldSo() throws Exception {
        SmallChain chain = new SmallChain(Map.of());
        assertThat(error(chain.raw("[".repeat(100_000)), -32700)).contains("32");
        assertThat(error(chain.raw("{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":"), -32700))
                .startsWith("parse error");
        assertThat(error(chain.raw("\u0000\u0001\u0002"), -32700)).startsWith("parse error");
        assertThat(error(chain.raw(""), -32600)).contains("method is expected");
        assertThat(error(chain.raw("[]"), -32600)).isEqualTo("empty batch");
        assertThat(error(chain.raw("[1]").get(0), -32600)).contains("method is expected");
        assertThat(error(chain.raw("{\"id\":1,\"method\":\"eth_call\",\"params\":{\"to\":\"0x\"}}"), -32602))
                .contains("a list");
        assertThat(error(chain.ask("eth_subscribe", "newHeads"), -32601)).contains("WebSocket");
        assertThat(chain.dispatcher.answer(
                        "{\"jsonrpc\":\"2.0\",\"method\":\"eth_chainId\"}".getBytes(StandardCharsets.UTF_8)))
                .as("who names no id wants no answer")
                .isNull();
    }

    @Test
    void subscriptionsCanBeDisabled() throws Exception {
        assertThat(subscribe("eth").has("result")).isTrue();
        assertThat(error(subscribe("eth,-eth_subscribe"), -32601)).contains("rpcMethods");
        assertThat(error(subscribe("net"), -32601)).contains("rpcMethods");
    }

    private static JsonNode subscribe(String rpcMethods) throws Exception {
        Dispatcher dispatcher =
                new Dispatcher(new SmallChain(Map.of()), SmallChain.CHAIN_ID, "test", Dispatcher.allowed(rpcMethods));
        byte[] request =
                "{\"id\":1,\"method\":\"eth_subscribe\",\"params\":[\"newHeads\"]}".getBytes(StandardCharsets.UTF_8);
        Subscriptions connection = new Subscriptions(notification -> {}, new Budget(Subscriptions.MAX_INTERESTS));
        return new ObjectMapper().readTree(dispatcher.answer(request, connection));
    }

    /** erigontech/erigon#2540: answers came in another order, and libraries mixed them up. */
    @Test
    void answersToABatchHaveItsOrder() throws Exception {
        JsonNode answers = new SmallChain(Programs.all())
                .raw(
                        "[{\"id\":\"a\",\"method\":\"eth_call\",\"params\":[{\"to\":\"" + Programs.WRITES_MUCH
                                + "\"},\"latest\"]},{\"id\":2,\"method\":\"eth_chainId\",\"params\":null},{\"id\":\"c\",\"method\":\"none\"}]");
        assertThat(answers.at("/0/id").asText()).isEqualTo("a");
        assertThat(answers.at("/1/id").asInt()).isEqualTo(2);
        assertThat(answers.at("/2/error/code").asInt()).isEqualTo(-32601);
    }

    @Test
    void largeBatchNamesTheLimit() throws Exception {
        SmallChain chain = new SmallChain(Map.of());
        assertThat(chain.raw(batch(1_000)).size()).isEqualTo(1_000);
        assertThat(error(chain.raw(batch(1_001)), -32600)).contains("1001 requests; at most 1000");
    }

    /** The first one is always answered, so that asking again leads to the end. */
    @Test
    void restOfABatchThatTakesTooLongOrAnswersTooMuchIsRefused() throws Exception {
        for (Dispatcher.Limits limits :
                List.of(new Dispatcher.Limits(10, 0, 1_000), new Dispatcher.Limits(10, 60_000, 1))) {
            JsonNode answers = new SmallChain(Map.of(), limits).raw(batch(3));
            assertThat(answers.get(0).has("result")).isTrue();
            assertThat(error(answers.get(1), -32005)).contains("which is the limit");
            assertThat(answers.at("/2/id").asInt()).isEqualTo(1);
        }
    }

    @Test
    void endlessCallEndsWithTheGasThatItMayHave() throws Exception {
        SmallChain chain = new SmallChain(Programs.all());
        Map<String, String> loop = Map.of("to", Programs.LOOPS.toString(), "gas", "0xffffffffffff");
        assertThat(error(chain.ask("eth_call", loop, "latest"), -32000)).isEqualTo("out of gas");
        assertThat(error(chain.ask("eth_estimateGas", loop), -32000)).contains("allowance (50000000)");
    }

    /** Cheap questions have their answers while calls keep all threads for such work busy. */
    @Test
    @Tag("slow")
    void cheapQuestionsDoNotWaitForCostlyOnes() throws Exception {
        SmallChain chain = new SmallChain(Programs.all());
        Map<String, String> loop = Map.of("to", Programs.LOOPS.toString(), "gas", "0xffffffffffff");
        try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<JsonNode>> calls = Stream.generate(
                            () -> clients.submit(() -> chain.ask("eth_call", loop, "latest")))
                    .limit(64)
                    .toList();
            chain.result("eth_blockNumber");
            assertThat(calls).anyMatch(call -> !call.isDone());
            for (Future<JsonNode> call : calls) {
                assertThat(error(call.get(), -32000)).isEqualTo("out of gas");
            }
        }
    }
}
