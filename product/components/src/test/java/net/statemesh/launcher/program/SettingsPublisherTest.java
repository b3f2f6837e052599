// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.node.SettingsFile;
import net.statemesh.identity.PemFiles;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.pki.ZonePki;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SettingsPublisherTest {
    @Test
    void leaseIsCreatedForTheFirstSettingAndFollowsTheNode(@TempDir Path root) throws IOException {
        try (AlertFixture zone = new AlertFixture(root)) {
            zone.administrator
                    .resource(new NamespaceBuilder()
                            .withNewMetadata()
                            .withName("kube-node-lease")
                            .endMetadata()
                            .build())
                    .serverSideApply();
            var lease =
                    zone.administrator.leases().inNamespace("kube-node-lease").withName("node-1");
            var node = zone.administrator.resource(new NodeBuilder()
                    .withNewMetadata()
                    .withName("node-1")
                    .endMetadata()
                    .build());
            node.serverSideApply();
            NodePaths paths = new NodePaths(root, root, root);
            NodeFolder folder = paths.node();
            Files.createDirectories(folder.path());
            folder.trust(PemFiles.readCertificates(zone.folder.certificate(ZonePki.ZONE_CA)));
            Files.copy(zone.folder.certificate("admin"), folder.clientCertificate());
            Files.copy(zone.folder.key("admin"), folder.key());
            Files.writeString(
                    folder.kubeconfig(),
                    Files.readString(folder.kubeconfig())
                            .replace(
                                    ":" + NodeFolder.API_PORT,
                                    ":" + zone.administrator.getMasterUrl().getPort()));
            SettingsPublisher publisher = new SettingsPublisher(paths, "node-1");
            publisher.publish();
            assertThat(lease.get()).isNull();
            assertThat(OperatorSettings.of(node.get(), null)).isEqualTo(OperatorSettings.NONE);

            Files.writeString(folder.settings(), "{\"operator\": {\"refuse-projects\": \"spam\"}}");
            publisher.take();
            Files.writeString(folder.settings(), "{");
            assertThatThrownBy(publisher::take).hasMessageContaining("is damaged");
            assertThat(OperatorSettings.of(lease.get()).refused()).containsExactly("spam");

            Files.delete(folder.settings());
            Files.createFile(Files.createDirectory(paths.network()).resolve(OperatorSettings.TRAFFIC_EXHAUSTED));
            publisher.take();
            assertThat(OperatorSettings.of(lease.get()).values())
                    .containsOnlyKeys(OperatorSettings.TRAFFIC_EXHAUSTED, OperatorSettings.REFUSED_PROJECTS);

            lease.delete();
            assertThat(OperatorSettings.of(node.get(), lease.get()).closure())
                    .hasValue("without valid operator settings");
            for (int turn = 0; turn < SettingsPublisher.TURNS_PER_CHECK; turn++) {
                publisher.take();
            }
            assertThat(OperatorSettings.of(node.get(), lease.get()).refused()).containsExactly("spam");

            Files.delete(paths.network().resolve(OperatorSettings.TRAFFIC_EXHAUSTED));
            publisher.take();
            Files.createFile(folder.path().resolve(SettingsFile.KUBELET_CONFIG));
            Files.delete(SettingsFile.backupOf(folder.settings()));
            assertThatThrownBy(publisher::take).hasMessageContaining("and its backup are missing");
            OperatorSettings lost = OperatorSettings.of(lease.get());
            assertThat(lost.refused()).containsExactly("spam");
            assertThat(lost.closure()).hasValue("without valid operator settings");
            assertThat(lost.isConfirmed() && lost.isOverLimit())
                    .as("replicas move")
                    .isTrue();

            Files.writeString(folder.settings(), "{}");
            publisher.take();
            assertThat(OperatorSettings.of(node.get(), lease.get())).isEqualTo(OperatorSettings.NONE);
        }
    }
}
