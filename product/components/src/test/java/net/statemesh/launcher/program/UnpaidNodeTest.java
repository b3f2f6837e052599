// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.NodeUse;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.machine.Parts;
import net.statemesh.payments.evm.Json;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a node counts as its work, what its operator can choose, and how it drains. */
class UnpaidNodeTest {
    private static final String POD = """
            {"metadata": {"namespace": "%s"}, "status": {"conditions": [{"type": "Ready", "status": "%s"}]},
             "spec": {"schedulerName": "%s", "containers": [{"name": "a", "resources": {"requests": {"cpu": "2"}}}]}}
            """;

    private final List<JsonNode> patches = new CopyOnWriteArrayList<>();
    private final Parts parts = new Parts();

    @TempDir
    Path settings;

    @AfterEach
    void stop() {
        parts.close();
    }

    @Test
    void onlyReadyReplicasOfProjectsCountAtTheLowestPriceLessTheFee() throws IOException {
        assertThat(work().leastHourlyMicros()).isEqualTo(2 * 4000 / 4 * 9 / 10);
    }

    @Test
    void aNodeRequestsItsDrainOnce() throws IOException {
        NodeWork work = work();

        assertThat(List.of(work.drain(), work.drain())).containsExactly(true, false);
        assertThat(patches)
                .singleElement()
                .satisfies(patch -> assertThat(NodeUse.of(patch).stage()).isEqualTo(NodeUse.Stage.DRAINING));
    }

    @Test
    void aNodeDrainsOnlyIfItsOperatorSaysSo() throws IOException {
        assertThat(EarningsChoices.in(settings).drainIfUnpaid()).isFalse();

        Files.writeString(
                settings.resolve("earnings.json"),
                "\uFEFF{\"drainIfUnpaid\": true,\r\n \"webhook\": \"https://example.com/a\"}\r\n");

        assertThat(EarningsChoices.in(settings))
                .isEqualTo(new EarningsChoices(true, Optional.of(URI.create("https://example.com/a"))));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "[]",
                "{\"drain\": true}",
                "{\"drainIfUnpaid\": \"yes\"}",
                "{\"webhook\": 7}",
                "{\"drainIfUnpaid\": true,}"
            })
    void aMistakeInTheChoicesNamesTheFile(String json) throws IOException {
        Files.writeString(settings.resolve("earnings.json"), json);

        assertThatThrownBy(() -> EarningsChoices.in(settings))
                .isInstanceOf(StateMeshException.class)
                .hasMessageContaining("earnings.json");
    }

    private NodeWork work() throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", this::respond);
        server.start();
        parts.<AutoCloseable>keep(() -> server.stop(0));
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        return new NodeWork(parts.keep(new ApiClient(new Kubeconfig(url, "node", null, null, null, null))), "node-1");
    }

    private void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            if (exchange.getRequestMethod().equals("PATCH")) {
                patches.add(Json.parse(
                        "The patch",
                        new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8),
                        JsonNode.class));
            }
            byte[] body = document(exchange.getRequestURI().getPath()).getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    private String document(String path) {
        if (path.endsWith("/prices")) {
            Prices cap = Prices.DEFAULT.with(Prices.parse("cap", "cpu=0.004 memory=0"));
            return Json.tree(Map.of("data", new PriceList(cap, 1000, 3600).data()))
                    .toString();
        }
        if (path.endsWith("/pods")) {
            return "{\"items\": ["
                    + String.join(
                            ",",
                            POD.formatted("shop", "True", "statemesh"),
                            POD.formatted("shop", "False", "statemesh"),
                            POD.formatted("statemesh-system", "True", "statemesh"),
                            POD.formatted("monitoring", "True", "default-scheduler"))
                    + "]}";
        }
        return patches.isEmpty() ? "{}" : patches.getLast().toString();
    }
}
