// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZonePki;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AdministratorClientTest {
    private final CertificateAuthority authority =
            CertificateAuthority.create("zone", List.of(), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom());

    @Test
    void renewalReplacesTheClientButDoesNotCloseItUnderAnotherLoop(@TempDir Path root) throws IOException {
        ZoneFolder folder = new ZoneFolder(root);
        Files.createDirectories(folder.pki());
        authority.store(folder.certificate(ZonePki.ZONE_CA), folder.key(ZonePki.ZONE_CA));
        issueCertificate(folder);
        KubernetesClient first;
        KubernetesClient second;

        try (AdministratorClient administrator = new AdministratorClient(folder)) {
            first = administrator.get();
            assertThat(administrator.get()).isSameAs(first);

            issueCertificate(folder);
            second = administrator.get();

            assertThat(second).isNotSameAs(first).isSameAs(administrator.get());
            assertThat(first.getHttpClient().isClosed()).isFalse();
        }

        assertThat(List.of(first, second))
                .allMatch(client -> client.getHttpClient().isClosed());
    }

    private void issueCertificate(ZoneFolder folder) throws IOException {
        authority
                .issue(
                        new Subject("admin", "system:masters"),
                        new AlternativeNames(List.of(), List.of()),
                        Usage.CLIENT_AND_SERVER,
                        Duration.ofDays(1))
                .store(folder.certificate("admin"), folder.key("admin"));
    }
}
