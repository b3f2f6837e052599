// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** The chain's own record of elections, as any client of its RPC reads it. Unlike {@code towers}, it says the same whenever one looks. */
public final class ElectionLog {
    private static final String EVENT = "NodeSetElected(bytes32,uint32,string,address[])";
    private static final int WORD_BYTES = 32;

    private final Zone zone;
    private final String rpc;

    public ElectionLog(Zone zone) {
        this.zone = zone;
        rpc = zone.admin()
                .statemesh("chain", "status", "-o", "json")
                .json()
                .path("rpc")
                .asText();
    }

    /** The first epoch at whose end so many nodes were elected. */
    public long firstEpochWithNodes(int count) {
        String signature = HexFormat.of().formatHex(EVENT.getBytes(StandardCharsets.US_ASCII));
        JsonNode topic = call("web3_sha3", "\"0x" + signature + "\"");
        for (JsonNode log : call("eth_getLogs", "{\"fromBlock\":\"0x0\",\"topics\":[" + topic + "]}")) {
            byte[] data = HexFormat.of().parseHex(log.path("data").asText().substring(2));
            int operatorsAt = word(data, WORD_BYTES);
            if (word(data, operatorsAt) >= count) {
                return Long.decode(log.at("/topics/2").asText());
            }
        }
        throw new AssertionError("the chain has never elected " + count + " nodes");
    }

    private static int word(byte[] data, int offset) {
        return new BigInteger(1, data, offset, WORD_BYTES).intValueExact();
    }

    private JsonNode call(String method, String parameter) {
        String request =
                "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"%s\",\"params\":[%s]}".formatted(method, parameter);
        JsonNode answer = zone.shell()
                .run("curl", "-sS", "-H", "Content-Type: application/json", "--data", request, rpc)
                .json();
        assertThat(answer.has("result")).as("%s: %s", method, answer).isTrue();
        return answer.path("result");
    }
}
