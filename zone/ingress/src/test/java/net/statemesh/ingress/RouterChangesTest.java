// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import net.statemesh.api.Hostnames;
import net.statemesh.api.domain.CertificateSecrets;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.simulator.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Requests that are under way while everything about their route changes. */
@Tag("slow")
class RouterChangesTest {
    private static final int CHANGES = Seeds.count(10_000);
    private static final int CHANGES_A_CERTIFICATE = 50;
    private static final String ZONE = Hostnames.suffix(RouterFixture.ZONE);
    private static final String RULES = "{limits: {perSecond: %d}, responseHeaders: {set: {X-Change: '%d'}}}";

    @Test
    @Timeout(300)
    void changesOfRoutesLimitsAndCertificatesFailNoRequest(@TempDir Path folder) {
        try (RouterFixture fixture = new RouterFixture(folder, Limits.DEFAULTS)) {
            List<Integer> ports = Stream.generate(
                            () -> fixture.backend(Backend.echoing()).port())
                    .limit(3)
                    .toList();
            fixture.rule(RULES.formatted(CHANGES, 0), ports.get(0), ports.get(1));
            RawClient kept = fixture.connect();
            for (int change = 1; change <= CHANGES; change++) {
                kept.get("/");
                fixture.rule(
                        RULES.formatted(CHANGES + change, change), ports.get(change % 3), ports.get((change + 1) % 3));
                if (change % CHANGES_A_CERTIFICATE == 0) {
                    renew(fixture, change);
                }
                assertThat(kept.read().status()).as("at change %d", change).isEqualTo(200);
            }
        }
    }

    /** Every visitor is served by the newest rules, until one gets the new certificate. */
    private static void renew(RouterFixture fixture, int change) {
        Identity issued = fixture.authority.issue(
                new Subject("renewed"), AlternativeNames.dns("*." + ZONE), Usage.SERVER, Duration.ofDays(1));
        fixture.router().issued().onAdd(secret(issued));
        await().pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(1)).until(() -> {
            try (RawClient visitor = fixture.connect()) {
                assertThat(visitor.get("/").read().header("X-Change")).isEqualTo(Integer.toString(change));
                return ((SSLSocket) visitor.socket)
                        .getSession()
                        .getPeerCertificates()[0]
                        .equals(issued.certificate());
            }
        });
    }

    private static Secret secret(Identity issued) {
        return new SecretBuilder()
                .withNewMetadata()
                .withName(ZONE)
                .endMetadata()
                .addToData(CertificateSecrets.CHAIN, base64(PemFiles.text(issued.chain())))
                .addToData(CertificateSecrets.KEY, base64(PemFiles.text(issued.key())))
                .build();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
    }
}
