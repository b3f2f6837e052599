// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import net.statemesh.api.error.StateMeshException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TowerRegistryTest {
    private final Map<String, String> answers = new ConcurrentHashMap<>();
    private final AtomicLong nanos = new AtomicLong();
    private HttpServer nodes;
    private TowerRegistry registry;

    @BeforeEach
    void twoNodes() throws IOException {
        nodes = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody()
                        .write(answers.get(exchange.getRequestURI().getPath()).getBytes(StandardCharsets.UTF_8));
            }
        });
        nodes.start();
        String url = "http://127.0.0.1:" + nodes.getAddress().getPort();
        registry = new TowerRegistry(List.of(url + "/first", url + "/second"), nanos::get);
        answers.put("/second", at(20));
    }

    @AfterEach
    void stop() {
        nodes.stop(0);
    }

    private static String at(long block) {
        return "{\"result\":{\"genesis\":\"0x1\",\"block\":" + block + "}}";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "<html>Bad gateway",
                "{\"error\":{\"message\":\"busy\"}}",
                "{\"result\":{\"genesis\":\"0x1\",\"behind\":true}}"
            })
    void nodeThatIsOfNoUseIsPassedOver(String answer) {
        answers.put("/first", answer);
        assertThat(registry.now().block()).isEqualTo(20);

        answers.put("/second", answer);
        assertThatThrownBy(registry::now).isInstanceOf(StateMeshException.class);
    }

    @Test
    void nodeThatAnswersButStandsStillIsLeft() {
        answers.put("/first", at(10));
        assertThat(List.of(registry.now(), registry.now()))
                .extracting(ChainState::block)
                .containsExactly(10L, 10L);

        nanos.set(Duration.ofSeconds(7).toNanos());

        assertThat(List.of(registry.now(), registry.now(), registry.now()))
                .extracting(ChainState::block)
                .containsExactly(10L, 20L, 20L);
    }
}
