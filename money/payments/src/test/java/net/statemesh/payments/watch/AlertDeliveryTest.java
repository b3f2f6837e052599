// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AlertDeliveryTest {
    private static final Alert ALERT = new Alert(Alert.Reason.FALSE_ROOT, "The root is false.");

    @Test
    void anAlertIsLoggedOnceAndSentUntilTheWebhookAcceptsIt() throws IOException {
        List<String> calls = new CopyOnWriteArrayList<>();
        HttpServer hook =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                    calls.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                    exchange.sendResponseHeaders(calls.size() == 1 ? 500 : 204, -1);
                    exchange.close();
                });
        hook.start();
        List<String> log = new ArrayList<>();
        AlertDelivery delivery = new AlertDelivery("node-1", log::add);
        try {
            for (int turn = 0; turn < 3; turn++) {
                delivery.report(
                        List.of(ALERT),
                        Optional.of(URI.create(
                                "http://127.0.0.1:" + hook.getAddress().getPort() + "/secret")));
            }
        } finally {
            hook.stop(0);
        }

        assertThat(calls)
                .hasSize(2)
                .containsOnly("{\"subject\":\"node-1\",\"reason\":\"FALSE_ROOT\",\"text\":\"The root is false.\"}");
        assertThat(log)
                .containsExactly(
                        "FALSE_ROOT: The root is false.",
                        "The webhook call ended with the status 500, and will be repeated.");
    }

    @ParameterizedTest
    @ValueSource(strings = {"secret", "ftp://host/secret", "https:// secret", "https:///secret"})
    void anInvalidWebhookIsRefusedWithoutBeingRepeated(String url) {
        assertThatThrownBy(() -> AlertDelivery.webhook("The webhook", url))
                .hasMessageContaining("not an HTTP or HTTPS URL")
                .hasMessageNotContaining("secret");
    }
}
