// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.kube.embedded.ApiServer;
import net.statemesh.kube.embedded.ApiServerConfig;
import net.statemesh.kube.embedded.authz.NodeLabels;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.machine.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoredObjectsTest {
    @Test
    void restoredSettingsCloseOnlyTheNodesThatPublish(@TempDir Path root) throws IOException {
        ZoneFolder folder = new ZoneFolder(root);
        String address = "127.0.0.1:" + FreePorts.one();
        try (ApiServer _ = startApi(folder, address);
                KubernetesClient client = RoleClient.of("https://" + address, folder.pki(), "admin")) {
            var leases = client.leases().inNamespace("kube-node-lease");
            Map.of("open", "{}", "paused", "{\"paused-until\":\"2026-01-01T00:00:00Z\"}", "older", "")
                    .forEach((node, text) -> leases.resource(new LeaseBuilder()
                                    .withNewMetadata()
                                    .withName(node)
                                    .addToAnnotations(OperatorSettings.ANNOTATION, text)
                                    .endMetadata()
                                    .build())
                            .create());

            RestoredObjects.expireOperatorSettings(client);

            assertThat(leases.list().getItems())
                    .filteredOn(lease -> OperatorSettings.of(lease).closure().isPresent())
                    .extracting(lease -> lease.getMetadata().getName())
                    .containsExactlyInAnyOrder("open", "paused");
            assertThat(OperatorSettings.of(leases.withName("paused").get()).values())
                    .containsEntry(OperatorSettings.PAUSED_UNTIL, "2026-01-01T00:00:00Z");
        }
    }

    static ApiServer startApi(ZoneFolder folder, String address) throws IOException {
        Duration validity = Duration.ofDays(1);
        CertificateAuthority authority =
                CertificateAuthority.create("zone", List.of(), validity, Clock.systemUTC(), new SecureRandom());
        AlternativeNames loopback = new AlternativeNames(List.of(), List.of(InetAddress.ofLiteral("127.0.0.1")));
        Path ca = folder.certificate(ZonePki.ZONE_CA);
        Path certificate = folder.certificate("admin");
        Path key = folder.key("admin");
        Files.createDirectories(folder.pki());
        authority.store(ca, folder.key(ZonePki.ZONE_CA));
        authority
                .issue(new Subject("admin", "system:masters"), loopback, Usage.CLIENT_AND_SERVER, validity)
                .store(certificate, key);
        NodeLabels labels = new NodeLabels(List.of(), List.of());
        return ApiServer.start(new ApiServerConfig(
                folder.master(), List.of(address), certificate, key, ca, certificate, key, ca, labels));
    }
}
