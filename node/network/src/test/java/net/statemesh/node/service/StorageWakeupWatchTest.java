// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.kube.embedded.ApiServer;
import net.statemesh.kube.embedded.ApiServerConfig;
import net.statemesh.kube.embedded.authz.NodeLabels;
import net.statemesh.machine.Parts;
import net.statemesh.node.kube.KubernetesApi;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
@Tag("slow")
class StorageWakeupWatchTest {
    private static final Duration VALID = Duration.ofDays(1);

    private final Parts parts = new Parts();
    private Config access;
    private KubernetesClient client;

    @BeforeEach
    void start(@TempDir Path folder) throws IOException {
        Path authority = folder.resolve("ca.crt");
        Path certificate = folder.resolve("admin.crt");
        Path key = folder.resolve("admin.key");
        CertificateAuthority ca =
                CertificateAuthority.create("test", List.of(), VALID, Clock.systemUTC(), new SecureRandom());
        PemFiles.publishCertificates(authority, List.of(ca.certificate()));
        ca.issue(
                        new Subject("admin", "system:masters"),
                        new AlternativeNames(List.of(), List.of(InetAddress.getLoopbackAddress())),
                        Usage.CLIENT_AND_SERVER,
                        VALID)
                .store(certificate, key);
        ApiServer server = parts.keep(ApiServer.start(new ApiServerConfig(
                folder.resolve("api"),
                List.of("127.0.0.1:0"),
                certificate,
                key,
                authority,
                certificate,
                key,
                authority,
                new NodeLabels(List.of(), List.of()))));
        access = TestApi.access(folder, "admin", server.port());
        client = parts.keep(new KubernetesClientBuilder().withConfig(access).build());
        client.resource(new NamespaceBuilder()
                        .withNewMetadata()
                        .withName(VolumeNames.KEY_NAMESPACE)
                        .endMetadata()
                        .build())
                .create();
    }

    @AfterEach
    void stop() {
        parts.close();
    }

    @Test
    void nodeWakesWhenItIsListedOrTheListIsMissing() throws InterruptedException {
        assertThat(publish(Map.of(VolumeNames.WOKEN_NODES, "")))
                .as("an empty list is not a missing one")
                .containsKey(VolumeNames.WOKEN_NODES);
        CountDownLatch unlisted = follow("node-1");
        CountDownLatch listed = follow("node-10");

        publish(Map.of(VolumeNames.WOKEN_NODES, "node-10\nnode-2"));
        listed.await();
        assertThat(unlisted.getCount()).isOne();

        publish(Map.of());
        unlisted.await();
    }

    private CountDownLatch follow(String node) {
        CountDownLatch woken = new CountDownLatch(1);
        parts.keep(KubernetesApi.open(node, access)).followStorageWakeup(woken::countDown);
        return woken;
    }

    private Map<String, String> publish(Map<String, String> data) {
        return client.resource(new ConfigMapBuilder()
                        .withNewMetadata()
                        .withNamespace(VolumeNames.KEY_NAMESPACE)
                        .withName(VolumeNames.DIRECTORY)
                        .endMetadata()
                        .withData(data)
                        .build())
                .createOr(existing -> existing.update())
                .getData();
    }
}
