// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.storage.catalog.Directory;
import net.statemesh.storage.catalog.Voter;
import net.statemesh.storage.wire.Credentials;
import net.statemesh.storage.wire.Json;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class EnrolmentTest {
    private static final InetAddress ADDRESS = InetAddress.ofLiteral("fd00::1");
    private static final Clock NOW = Clock.systemUTC();

    @TempDir
    private Path folder;

    private Credentials files;
    private String authority;

    @BeforeEach
    void enrolEarlier() throws IOException {
        files = new Credentials(
                folder.resolve("node.crt"), folder.resolve("node.key"), folder.resolve("authority.crt"));
        CertificateAuthority root =
                CertificateAuthority.create("storage", List.of(), Duration.ofDays(9), NOW, new SecureRandom());
        root.issue(
                        new Subject(Credentials.commonName("a")),
                        new AlternativeNames(List.of(), List.of(ADDRESS)),
                        Usage.CLIENT_AND_SERVER,
                        Duration.ofDays(1))
                .store(files.certificate(), files.key());
        authority = PemFiles.text(List.of(root.certificate()));
        Files.writeString(files.authority(), authority);
    }

    @Test
    void nodeThatWasEnrolledStartsWithoutTheApi() throws IOException {
        Bulletin kept = new Bulletin(
                UUID.randomUUID(), authority, Directory.ofFounders(List.of(new Voter("a", "x:1", "x:2")), "y:3"));
        Files.write(folder.resolve(Bulletin.FILE), Json.bytes(kept));

        try (Enrolment enrolment = new Enrolment(
                () -> {
                    throw new KubernetesClientException("away");
                },
                folder,
                "a",
                ADDRESS,
                NOW)) {
            assertThat(enrolment.await()).hasFileName(kept.installation().toString());
            assertThat(enrolment.directory()).isEqualTo(kept.directory());
        }
    }

    @Test
    void otherAddressNameAuthorityOrTimeNeedsAnotherCertificate() throws IOException {
        assertThat(new NodeCertificate(files, "a", ADDRESS, NOW).fits(authority))
                .isTrue();
        assertThat(new NodeCertificate(files, "a", ADDRESS, NOW).fits("another"))
                .isFalse();
        assertThat(new NodeCertificate(files, "b", ADDRESS, NOW).fits(authority))
                .isFalse();
        assertThat(new NodeCertificate(files, "a", InetAddress.ofLiteral("fd00::2"), NOW).fits(authority))
                .isFalse();
        assertThat(new NodeCertificate(files, "a", ADDRESS, Clock.offset(NOW, Duration.ofDays(2))).fits(authority))
                .isFalse();
    }
}
