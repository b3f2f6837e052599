// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.Config;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import net.statemesh.api.access.ClientKey;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.SmallHttpServer;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.Kubeconfig;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Json;
import net.statemesh.machine.Tls;
import net.statemesh.node.NodeErrors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** It listens on the log's fixed port, so it must not run beside other tests. */
@Tag("acceptance")
class TraceEndpointTest {
    private static final Findings FINDINGS = new Findings(
            List.of(new Findings.Match(
                    "shop", Findings.Basis.PORT, 6, "10.32.32.2", "192.0.2.1:1", "192.0.2.2:2", 3, 4)),
            List.of(new Findings.Gap(1, 2, "blog", "the log was full")));

    private static final InetSocketAddress ADDRESS =
            new InetSocketAddress(InetAddress.getLoopbackAddress(), ConnectionLog.PORT);
    private static final Subject ADMIN = new Subject("admin", "system:masters");
    private static final Subject GATEWAY = new Subject("statemesh:egress", "statemesh:ingress");
    private static final Duration VALID = Duration.ofDays(1);

    @Test
    void onlyTheAdministratorOfTheCurrentCaGetsFindings(@TempDir Path folder) {
        CertificateAuthority zone = authority();
        CertificateAuthority next = authority();
        Path file = folder.resolve("kubeconfig");
        Kubeconfig kubeconfig = new Kubeconfig(
                "zone",
                "egress",
                URI.create("https://127.0.0.1:1"),
                zone.certificate(),
                issue(zone, GATEWAY),
                "default");
        kubeconfig.store(file);
        AtomicBoolean isFirstRead = new AtomicBoolean(true);
        Supplier<Config> access = () -> {
            if (isFirstRead.getAndSet(false)) {
                throw new StateMeshException(NodeErrors.NETWORK, "there are no credentials yet.", List.of(), List.of());
            }
            return ClientKey.withAlgorithm(Config.fromKubeconfig(file.toFile()));
        };
        try (TraceServer _ = new TraceServer(ADDRESS, Ipv4Range.of("127.0.0.0/8"), access, _ -> FINDINGS)) {
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> askAs(keys(zone, ADMIN)).equals(FINDINGS));
            assertThat(askAs(null).matches()).isEmpty();
            assertRefused(keys(zone, GATEWAY));
            assertRefused(keys(zone, new Subject("admin", "customers")));
            assertRefused(keys(next, ADMIN));

            kubeconfig.store(file, List.of(zone.certificate(), next.certificate()));
            assertThat(askAs(keys(next, ADMIN))).isEqualTo(FINDINGS);
            kubeconfig.store(file, List.of(next.certificate()));
            assertRefused(keys(zone, ADMIN));
        }
    }

    @Test
    void anInvalidResponseIsAGap() throws IOException {
        assertThat(ask(Json.text(FINDINGS))).isEqualTo(FINDINGS);
        for (String response : List.of("null", "{}", "<", Json.text(FINDINGS).replace("shop", "shop\\n"))) {
            Findings findings = ask(response);
            assertThat(findings.matches()).isEmpty();
            assertThat(findings.gaps()).hasSize(1);
        }
    }

    private static void assertRefused(KeyManager client) {
        assertThat(askAs(client).gaps())
                .extracting(Findings.Gap::reason)
                .containsExactly("the machine refused the query");
    }

    private static Findings ask(String response) throws IOException {
        KeyManager keys = keys(authority(), ADMIN);
        try (SmallHttpServer _ = SmallHttpServer.at(ADDRESS)
                .tls(Tls.context("TLSv1.3", keys, Tls.unverifiedTrust(_ -> {})), SmallHttpServer.ClientCertificate.NONE)
                .start(Map.of("/trace", _ -> SmallHttpServer.Response.json(200, response)))) {
            return askAs(keys);
        }
    }

    private static Findings askAs(KeyManager client) {
        return Objects.requireNonNull(
                TraceEndpoint.ask(Map.of("node", "127.0.0.1"), new TraceQuery("192.0.2.1", 1, "", 0, 3, 1), client)
                        .get("node"));
    }

    private static CertificateAuthority authority() {
        return CertificateAuthority.create("zone", List.of(), VALID, Clock.systemUTC(), new SecureRandom());
    }

    private static Identity issue(CertificateAuthority authority, Subject subject) {
        return authority.issue(subject, AlternativeNames.NONE, Usage.CLIENT, VALID);
    }

    private static KeyManager keys(CertificateAuthority authority, Subject subject) {
        Identity identity = issue(authority, subject);
        return Tls.keys(identity.key(), identity.chain());
    }
}
