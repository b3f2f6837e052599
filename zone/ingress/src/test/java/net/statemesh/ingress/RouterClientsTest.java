// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the router identifies a client: by its address behind a proxy, or by its certificate. */
@Timeout(60)
class RouterClientsTest extends RoutedTest {
    private static final String FROM = "X-Forwarded-For: ";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "127.0.0.1 | 192.0.2.7 | 192.0.2.7",
                "127.0.0.1 | 198.51.100.1, 192.0.2.7 | 192.0.2.7",
                "127.0.0.1,10.0.0.0/8 | 198.51.100.1, 192.0.2.7:4711, 10.1.1.1 | 192.0.2.7",
                "127.0.0.1 | [2001:db8::1]:80 | 2001:db8:0:0:0:0:0:1",
                "127.0.0.1 | 192.0.2.7, unknown | 127.0.0.1",
                "127.0.0.1 | 192.0.2.0/24 | 127.0.0.1",
                "10.0.0.0/8 | 192.0.2.7 | 127.0.0.1"
            })
    void onlyATrustedProxyNamesTheClient(String trusted, String header, String client) {
        fixture.edge(Map.of("trustedProxies", trusted));
        fixture.route(fixture.backend(Backend.echoing()).port());

        assertThat(fixture.connect().ask("GET", "/", FROM + header).body())
                .containsOnlyOnce(FROM)
                .contains(FROM + client + "\r\n");
    }

    @Test
    void rulesApplyToEachClientOfATrustedProxy() {
        fixture.edge(Map.of("trustedProxies", "127.0.0.1"));
        fixture.rule(
                "{allowFrom: ['192.0.2.0/24'], limits: {perMinute: 1}}",
                fixture.backend(Backend.echoing()).port());
        RawClient proxy = fixture.connect();

        assertThat(Stream.of("192.0.2.1", "192.0.2.2", "192.0.2.1", "192.0.2.3, 198.51.100.1")
                        .map(client -> proxy.ask("GET", "/", FROM + client).status()))
                .containsExactly(200, 200, 429, 403);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Ed25519", "secp521r1", "secp384r1", "RSA"})
    void clientCertificateMayHaveAnyCommonKeyType(String type) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(type.startsWith("secp") ? "EC" : type);
        if (type.startsWith("secp")) {
            generator.initialize(new ECGenParameterSpec(type));
        }
        KeyPair keys = generator.generateKeyPair();
        CertificateAuthority staff = CertificateAuthority.create(
                "staff", List.of(), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom());
        X509Certificate certificate = staff.sign(
                keys.getPublic(), new Subject("ann"), AlternativeNames.NONE, Usage.CLIENT, Duration.ofDays(1));
        fixture.rule(
                "{clientAuthority: '"
                        + PemFiles.text(List.of(staff.certificate())).replace("\n", "\\n") + "'}",
                fixture.backend(Backend.echoing()).port());

        try (RawClient client = RawClient.tls(
                fixture.port(),
                RouterFixture.SHOP,
                fixture.sslContext(new Identity(List.of(certificate), keys.getPrivate())))) {
            assertThat(client.ask("GET", "/").body()).contains("X-Forwarded-Client-Subject: CN=ann");
        }
    }
}
