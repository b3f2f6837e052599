// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.machine.Tls;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The kubeconfig has {@code tls-server-name: api.example}, and the parameter is the host in its URL. */
class ServerIdentityTest {
    private static final Duration VALID = Duration.ofHours(1);
    private static final CertificateAuthority AUTHORITY =
            CertificateAuthority.create("test", List.of(), VALID, Clock.systemUTC(), new SecureRandom());

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "127.0.0.1"})
    void certificateForTheConfiguredNameIsAccepted(String host) throws IOException {
        assertThat(get(host, AlternativeNames.dns("api.example"))).isEqualTo("{}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "127.0.0.1"})
    void certificateForTheHostOfTheUrlIsRefused(String host) {
        AlternativeNames names = new AlternativeNames(List.of("localhost"), List.of(InetAddress.getLoopbackAddress()));

        assertThatThrownBy(() -> get(host, names)).hasMessageStartingWith("No secure connection");
    }

    private static String get(String host, AlternativeNames certified) throws IOException {
        Identity identity = AUTHORITY.issue(new Subject("api"), certified, Usage.SERVER, VALID);
        HttpsServer server =
                HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody().write("{}".getBytes(StandardCharsets.UTF_8));
                    }
                });
        server.setHttpsConfigurator(new HttpsConfigurator(
                Tls.context("TLS", Tls.keys(identity.key(), identity.chain()), Tls.trust(identity.chain()))));
        server.start();
        try (ApiClient api = new ApiClient(new Kubeconfig(
                URI.create("https://" + host + ":" + server.getAddress().getPort()),
                "user",
                PemFiles.text(List.of(AUTHORITY.certificate())),
                null,
                null,
                null,
                new Kubeconfig.Route(true, "api.example", null)))) {
            return api.get("/version").toString();
        } finally {
            server.stop(0);
        }
    }
}
