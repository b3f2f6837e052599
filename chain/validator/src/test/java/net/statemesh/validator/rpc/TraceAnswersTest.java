// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Traces, where users of other nodes have reported mistakes; each test names the report. */
class TraceAnswersTest {
    private static final Map<String, Object> CALLS = Map.of("tracer", "callTracer");

    private SmallChain chain;

    @BeforeEach
    void start() throws Exception {
        chain = new SmallChain(Programs.all());
    }

    /** Fantom-foundation/Sonic#180, #169, #386: a block's trace was another one than its transactions', or an index out of range. */
    @Test
    void traceOfABlockIsThatOfEachTransaction() throws Exception {
        chain.send(SmallChain.OWNER, Optional.of(Programs.TRIES_BOTH), 200_000, 1, "");
        chain.send(SmallChain.OWNER, Optional.of(Programs.WRITES_MUCH), 200_000, 1, "");
        chain.send(SmallChain.GUEST, Optional.of(Programs.WRITES_MUCH), 200_000, 1, "");
        chain.block();
        chain.block();
        chain.send(SmallChain.OWNER, Optional.of(Programs.GIVES_UP), 200_000, 1, "");
        chain.block();
        for (Map<String, Object> config : List.of(CALLS, Map.<String, Object>of())) {
            for (int number = 1; number <= 3; number++) {
                JsonNode traces = chain.result("debug_traceBlockByNumber", "0x" + number, config);
                JsonNode transactions = chain.result("eth_getBlockByNumber", "0x" + number, false)
                        .get("transactions");
                assertThat(traces.size()).isEqualTo(transactions.size());
                for (int i = 0; i < traces.size(); i++) {
                    assertThat(traces.get(i).get("txHash")).isEqualTo(transactions.get(i));
                    assertThat(traces.get(i).get("result"))
                            .isEqualTo(chain.result(
                                    "debug_traceTransaction",
                                    transactions.get(i).asText(),
                                    config));
                }
            }
        }
        assertThat(chain.ask("debug_traceBlockByNumber", "0x0")
                        .at("/error/message")
                        .asText())
                .isEqualTo("genesis is not traceable");
    }

    /** graphprotocol/graph-node#3900: after a revert inside, calls had no gas and no output. */
    @Test
    void callsAfterAnInnerRevertHaveGasAndOutput() throws Exception {
        String hash = chain.send(SmallChain.OWNER, Optional.of(Programs.TRIES_BOTH), 200_000, 1, "");
        chain.block();
        JsonNode calls = chain.result("debug_traceTransaction", hash, CALLS).get("calls");
        assertThat(calls.at("/0/error").asText()).isEqualTo("execution reverted");
        assertThat(Long.decode(calls.at("/0/gasUsed").asText())).isPositive();
        assertThat(calls.at("/1/output").asText()).endsWith("2a");
        assertThat(Long.decode(calls.at("/1/gas").asText())).isPositive();
        assertThat(Long.decode(calls.at("/1/gasUsed").asText())).isPositive();
    }

    /** paradigmxyz/reth#10554: the end of a contract named neither who got its money nor how much. */
    @Test
    void endOfAContractTellsWhoGetsItsMoney() throws Exception {
        String hash = chain.send(SmallChain.OWNER, Optional.of(Programs.GIVES_UP), 200_000, 1, "");
        chain.block();
        JsonNode end = chain.result("debug_traceTransaction", hash, CALLS).at("/calls/0");
        assertThat(end.get("type").asText()).isEqualTo("SELFDESTRUCT");
        assertThat(end.get("from").asText()).isEqualTo(Programs.GIVES_UP.toString());
        assertThat(end.get("to").asText()).isEqualTo(SmallChain.OWNER.address().toString());
        assertThat(end.get("value").asText()).isEqualTo("0x5");
    }

    /** bluealloy/revm#2707: a creation had neither the new address nor its code; erigontech/erigon#7825: nor had the receipt. */
    @Test
    void creationHasItsAddressAndCode() throws Exception {
        String hash = chain.send(SmallChain.OWNER, Optional.empty(), 200_000, 1, "602a 5f 52 6020 5f f3");
        chain.block();
        JsonNode trace = chain.result("debug_traceTransaction", hash, CALLS);
        String created = chain.result("eth_getTransactionReceipt", hash)
                .get("contractAddress")
                .asText();
        assertThat(trace.get("type").asText()).isEqualTo("CREATE");
        assertThat(trace.get("to").asText()).isEqualTo(created);
        assertThat(trace.get("output")).isEqualTo(chain.result("eth_getCode", created, "latest"));
    }

    @Test
    @Tag("slow")
    void traceThatWouldFillTheMemoryIsAnErrorThatNamesTheLimit() throws Exception {
        Map<String, Object> loop = Map.of("to", Programs.LOOPS.toString(), "gas", "0x1000000");
        assertThat(chain.ask("debug_traceCall", loop, "latest", Map.of("enableMemory", true))
                        .toString())
                .hasSizeGreaterThan(1000);
        // memory of a megabyte, then a loop: each step would keep a copy of it
        Map<String, Object> override = Map.of(Programs.LOOPS.toString(), Map.of("code", "0x5f620fffff525b600656"));
        assertThat(chain.ask(
                                "debug_traceCall",
                                loop,
                                "latest",
                                Map.of("enableMemory", true, "stateOverrides", override))
                        .at("/error/message")
                        .asText())
                .contains("" + BoundedTrace.MAX_BYTES);
    }

    @Test
    void prestateHasWhatATransactionFoundAndTheDifferenceWhatItLeft() throws Exception {
        chain.send(SmallChain.GUEST, Optional.of(Programs.ANSWER), 100_000, 1, "");
        String hash = chain.send(SmallChain.OWNER, Optional.of(Programs.WRITES_MUCH), 200_000, 1, "");
        chain.block();
        String owner = SmallChain.OWNER.address().toString();
        String contract = Programs.WRITES_MUCH.toString();
        JsonNode found = chain.result("debug_traceTransaction", hash, Map.of("tracer", "prestateTracer"));
        assertThat(found.get(owner).get("balance").asText())
                .isEqualTo(chain.result("eth_getBalance", owner, "0x0").asText());
        assertThat(found.get(contract).get("storage").size()).isEqualTo(5);
        assertThat(found.has(SmallChain.GUEST.address().toString())).isFalse();
        JsonNode changed = chain.result(
                "debug_traceTransaction",
                hash,
                Map.of("tracer", "prestateTracer", "tracerConfig", Map.of("diffMode", true)));
        assertThat(changed.at("/post/" + owner + "/nonce").asInt()).isEqualTo(1);
        assertThat(changed.at("/post/" + owner + "/balance"))
                .isEqualTo(chain.result("eth_getBalance", owner, "latest"));
        assertThat(changed.at("/post/" + contract + "/storage").size()).isEqualTo(5);
        assertThat(changed.at("/pre/" + contract).has("storage")).isFalse();
    }

    @Test
    void unknownOptionIsRefusedByName() throws Exception {
        chain.block();

        assertThat(chain.ask("debug_traceBlockByNumber", "latest", Map.of("tracr", "callTracer"))
                        .toString())
                .contains("'tracr' is not supported");
        assertThat(chain.ask(
                                "debug_traceBlockByNumber",
                                "latest",
                                Map.of("tracer", "callTracer", "tracerConfig", Map.of("withLogs", true)))
                        .toString())
                .contains("'withLogs' is not supported; accepted: onlyTopCall, withLog");
        assertThat(chain.result("debug_traceBlockByNumber", "latest", Map.of("timeout", "5s"))
                        .isArray())
                .isTrue();
    }
}
