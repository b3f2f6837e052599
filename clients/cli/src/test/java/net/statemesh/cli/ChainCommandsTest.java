// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChainCommandsTest {
    @TempDir
    Path home;

    @Test
    void zoneWithoutAChainSaysHowToGetOne() throws Exception {
        Path zone = Files.createDirectories(home.resolve("zone"));
        Map<String, String> variables = Map.of("STATEMESH_DATA", zone.toString());
        for (String file : List.of("", "{\"rpc\":\"\",\"validators\":[]}")) {
            if (!file.isEmpty()) {
                Files.writeString(zone.resolve("chain.json"), file);
            }
            CommandRun run = CommandRun.of(home, variables, List.of(), "chain", "status");
            assertThat(run.exitCode()).isEqualTo(2);
            assertThat(run.err())
                    .contains("SM-CHAIN-005", "has no chain of its own", "statemesh up --validators 1", "--rpc URL");
        }
    }

    @Test
    void machineWithoutAZoneIsAskedForAnRpcUrl() {
        CommandRun run = CommandRun.of(home, Map.of(), List.of(), "chain", "status");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err())
                .contains("No chain node is chosen", "--rpc URL", "ETH_RPC_URL")
                .doesNotContain("statemesh up");
    }

    @Test
    void statusShowsRefusedEventsAndANodeWithoutAnAddress() throws Exception {
        String refusing = status("\"node\":\"ab12\",\"disagreement\":\"event 7 is signed by somebody else\"");
        assertThat(refusing)
                .contains("this node is ab12, which does not advertise its address\n")
                .contains("Refused      event 7 is signed by somebody else\n");
        assertThat(status("\"node\":\"ab12@127.0.0.1:5050\",\"disagreement\":null"))
                .contains("this node is ab12@127.0.0.1:5050\n")
                .doesNotContain("Refused");
    }

    /** What {@code chain status} prints of a node that answers so. */
    private String status(String fields) throws Exception {
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 1);
        node.createContext("/", exchange -> {
            byte[] answer =
                    ("{\"jsonrpc\":\"2.0\",\"id\":1,\"result\":{" + fields + "}}").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        node.start();
        try {
            String url = "http://127.0.0.1:" + node.getAddress().getPort();
            CommandRun run = CommandRun.of(home, Map.of(), List.of(), "chain", "status", "--rpc", url);
            assertThat(run.exitCode()).as(run.err()).isZero();
            return run.out();
        } finally {
            node.stop(0);
        }
    }
}
