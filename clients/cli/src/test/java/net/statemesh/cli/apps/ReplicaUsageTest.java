// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.Kubeconfig;
import org.junit.jupiter.api.Test;

class ReplicaUsageTest {
    private static final String MEASURED = """
        {"metadata": {"name": "shop-a"}, "containers": [
          {"name": "web", "usage": {"cpu": "2500001n", "memory": "20480Ki"}},
          {"name": "beside", "usage": {"cpu": "1m", "memory": "4Mi"}}]}\
        """;

    @Test
    void containersAreCountedTogetherAgainstTheirLimits() throws IOException {
        ReplicaUsage usage = ReplicaUsage.of(tree(MEASURED), tree("""
            {"spec": {"containers": [
              {"resources": {"limits": {"cpu": "500m", "memory": "64Mi"}}},
              {"resources": {"limits": {"memory": "64Mi"}}}]}}\
            """));
        assertThat(usage.cpu()).as("one container has no limit").isEqualTo("4m");
        assertThat(usage.memory()).isEqualTo("24 MiB of 128 MiB");
        assertThat(ReplicaUsage.sum(List.of(usage, usage))).isEqualTo("8m CPU, memory 48 MiB");
    }

    @Test
    void whereNobodyMeasuresUsageIsNotKnown() throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/api/", exchange -> answer(exchange, 200, "{\"items\":[]}"));
        server.createContext("/apis/", exchange -> answer(exchange, 404, "404 page not found"));
        server.start();
        URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        try (ApiClient api = new ApiClient(new Kubeconfig(address, "a", null, null, null, null))) {
            Applications applications = new Applications(api, "default");
            ApplicationView shop = ApplicationView.of(tree("{\"metadata\":{\"name\":\"shop\"}}"));
            assertThatThrownBy(() -> ReplicaUsage.of(applications, shop))
                    .hasMessageContaining("the API server has no resource metrics");
            assertThat(ReplicaUsage.ifKnown(applications, shop)).isEmpty();
        } finally {
            server.stop(0);
        }
    }

    private static void answer(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private static JsonNode tree(String json) throws IOException {
        return new ObjectMapper().readTree(json);
    }
}
