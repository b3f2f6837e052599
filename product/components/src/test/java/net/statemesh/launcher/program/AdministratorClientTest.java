// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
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

    private final ZoneFolder folder;

    AdministratorClientTest(@TempDir Path root) throws IOException {
        folder = new ZoneFolder(root);
        Files.createDirectories(folder.pki());
        authority.store(folder.certificate(ZonePki.ZONE_CA), folder.key(ZonePki.ZONE_CA));
        issueCertificate();
    }

    @Test
    void renewalReplacesTheClientButDoesNotCloseItUnderAnotherLoop() throws IOException {
        KubernetesClient first;
        KubernetesClient second;

        try (AdministratorClient administrator = new AdministratorClient(folder)) {
            first = administrator.get();
            assertThat(administrator.get()).isSameAs(first);

            issueCertificate();
            second = administrator.get();

            assertThat(second).isNotSameAs(first).isSameAs(administrator.get());
            assertThat(first.getHttpClient().isClosed()).isFalse();
        }

        assertThat(List.of(first, second))
                .allMatch(client -> client.getHttpClient().isClosed());
    }

    @Test
    void oldestClientIsClosedPastTheLimit() throws IOException {
        try (AdministratorClient administrator = new AdministratorClient(folder)) {
            List<KubernetesClient> clients = new ArrayList<>();
            while (clients.size() <= AdministratorClient.MAX_OPEN_CLIENTS) {
                issueCertificate();
                clients.add(administrator.get());
            }

            assertThat(clients)
                    .filteredOn(client -> client.getHttpClient().isClosed())
                    .containsExactly(clients.getFirst());
        }
    }

    @Test
    void missingKeyFailsLikeARequestAndNamesTheFile() throws IOException {
        Files.delete(folder.key("admin"));

        try (AdministratorClient administrator = new AdministratorClient(folder)) {
            assertThatThrownBy(administrator::get)
                    .isInstanceOf(KubernetesClientException.class)
                    .hasMessageContaining(folder.key("admin").toString());
        }
    }

    private void issueCertificate() throws IOException {
        authority
                .issue(
                        new Subject("admin", "system:masters"),
                        new AlternativeNames(List.of(), List.of()),
                        Usage.CLIENT_AND_SERVER,
                        Duration.ofDays(1))
                .store(folder.certificate("admin"), folder.key("admin"));
    }
}
