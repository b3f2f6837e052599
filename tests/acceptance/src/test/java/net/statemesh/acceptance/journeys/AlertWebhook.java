// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** The receiver of a zone's alerts. It listens on the host's address in the zone's own network. */
final class AlertWebhook implements AutoCloseable {
    private static final Set<String> NOTICES = Set.of("Watchdog", "Test");

    private final Setup setup;
    private final HttpServer server;
    private final Map<Map<String, String>, Boolean> isFiring = new ConcurrentHashMap<>();

    private AlertWebhook(Setup setup) throws IOException {
        this.setup = setup;
        server = HttpServer.create(
                new InetSocketAddress(
                        "10." + setup.file("zone.json").path("network").asInt() + ".0.1", 0),
                0,
                "/",
                this::receive);
        server.start();
    }

    /** Returns when the test alert has arrived. */
    static AlertWebhook setFor(Setup setup) throws IOException {
        AlertWebhook hook = new AlertWebhook(setup);
        try {
            Path file = Files.writeString(setup.admin().home().resolve("webhook"), hook.url());
            setup.admin().ok("zone", "alerts", "set", "--webhook-file", file.toString());
            Journey.eventually(
                    () -> assertThat(hook.isFiring.keySet()).anyMatch(labels -> labels.containsValue("Test")));
            return hook;
        } catch (RuntimeException | AssertionError e) {
            hook.server.stop(0);
            throw e;
        }
    }

    String url() {
        return "http://" + server.getAddress().getHostString() + ":"
                + server.getAddress().getPort() + "/";
    }

    /** Returns the labels of the problems that fire now. */
    List<Map<String, String>> firing() {
        return received().stream().filter(isFiring::get).toList();
    }

    /** Returns the labels of the problems that have ever fired. */
    List<Map<String, String>> received() {
        return isFiring.keySet().stream()
                .filter(labels -> !NOTICES.contains(labels.get("alertname")))
                .toList();
    }

    boolean hasSeenWatchdog() {
        return isFiring.keySet().stream().anyMatch(labels -> labels.containsValue("Watchdog"));
    }

    private void receive(HttpExchange exchange) throws IOException {
        try (exchange) {
            for (JsonNode alert :
                    new ObjectMapper().readTree(exchange.getRequestBody()).path("alerts")) {
                isFiring.put(
                        alert.path("labels")
                                .propertyStream()
                                .collect(Collectors.toMap(
                                        Map.Entry::getKey,
                                        label -> label.getValue().asText())),
                        alert.path("status").asText().equals("firing"));
            }
            exchange.sendResponseHeaders(200, -1);
        }
    }

    @Override
    public void close() {
        server.stop(0);
        setup.zone().expectExits("alertmanager"::equals);
        setup.admin().ok("zone", "alerts", "remove");
    }
}
