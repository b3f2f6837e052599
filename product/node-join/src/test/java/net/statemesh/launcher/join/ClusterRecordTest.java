// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A machine that an earlier release joined to an existing cluster can still leave it. */
class ClusterRecordTest {
    @Test
    void recordOfAnEarlierReleaseNamesTheNodesCredentials(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("cluster.json"), """
                {"agent": "K3S", "apiServer": "https://api.example.net:6443", "authority": {"pem": "x"}, "address": null}
                """);

        ClusterRecord cluster = NodeRecords.read(file, ClusterRecord.class).orElseThrow();

        assertThat(cluster.apiServer()).hasHost("api.example.net");
        assertThat(cluster.credentials()).contains(Path.of("/var/lib/rancher/k3s/agent/client-kubelet.key"));
    }

    @Test
    void credentialsCountWhenTheyAreWholeAndHaveNotExpired() {
        Identity identity = CertificateAuthority.create(
                        "cluster", List.of(), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom())
                .identity();
        String pem = PemFiles.text(identity.chain()) + PemFiles.text(identity.key());
        Instant end = identity.certificate().getNotAfter().toInstant();

        assertThat(NodeCredentials.parse(pem, end).map(NodeCredentials::algorithm))
                .contains("EC");
        assertThat(NodeCredentials.parse(pem, end.plusSeconds(1))).isEmpty();
        assertThat(NodeCredentials.parse(pem.substring(0, pem.length() - 10), end))
                .isEmpty();
        assertThat(NodeCredentials.parse("", end)).isEmpty();
    }
}
