// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import net.statemesh.api.Reason;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.cli.store.DatabaseView;
import net.statemesh.cli.store.ProjectDatabases;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;

/** The volume has its new size, but the status still has the server's warning from before. */
class DatabaseWatchTest {
    private static final JsonNode FULL = database(Reason.DATABASE_VOLUME_FULL, "Increase its size.");

    @Test
    void growthEndsWithoutTheOldWarning() throws IOException {
        assertThat(afterGrowth(database(null, null), Duration.ofMinutes(1)).details())
                .isEmpty();
    }

    @Test
    void growthThatIsTooSmallKeepsTheWarning() throws IOException {
        assertThat(afterGrowth(FULL, Duration.ofMillis(300)).details()).containsExactly("Increase its size.");
    }

    private static DatabaseView afterGrowth(JsonNode nextState, Duration timeout) throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                    try (exchange) {
                        String body = exchange.getRequestURI().getQuery().contains("watch=")
                                ? "{\"type\": \"MODIFIED\", \"object\": " + nextState + "}\n"
                                : "{\"metadata\": {\"resourceVersion\": \"1\"}, \"items\": [" + FULL + "]}";
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
                    }
                });
        server.start();
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        try (ApiClient api = new ApiClient(new Kubeconfig(url, "user", null, null, null, null))) {
            return new DatabaseWatch(new ProjectDatabases(api, "default"), null, "shop", timeout)
                    .afterGrowth(new DatabaseView(FULL));
        } finally {
            server.stop(0);
        }
    }

    private static JsonNode database(String reason, String message) {
        ObjectNode document = Json.object();
        document.putObject("metadata").put("name", "shop");
        document.putObject("status").put("phase", "Ready").put("reason", reason).put("message", message);
        return document;
    }
}
