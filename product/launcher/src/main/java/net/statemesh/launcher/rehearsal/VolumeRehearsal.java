// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.rehearsal;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.csi.v1.Csi;
import net.statemesh.csi.v1.NodeGrpc;
import net.statemesh.node.cri.CriChannel;
import net.statemesh.storage.StorageConfig;
import net.statemesh.storage.StorageService;
import net.statemesh.storage.head.AttachedVolume;
import net.statemesh.storage.head.VolumeKey;
import net.statemesh.storage.mount.CsiDriver;

/**
 * Runs the code with which a node takes over a volume, so that a failover does not have to load and link it. It mounts
 * nothing, and therefore needs no privileges.
 */
final class VolumeRehearsal {
    /** The training's log has this line if the rehearsal has reached its end. */
    private static final String COMPLETE = "The rehearsal has used a volume.";

    private static final int WRITE_BYTES = 64 << 10;

    private VolumeRehearsal() {}

    /** Starts the storage service of {@code node}, and makes it the primary of a new volume. */
    static void run(KubernetesClient client, StorageConfig node, Duration timeout)
            throws IOException, InterruptedException {
        try (StorageService service = new StorageService(node)) {
            String volume = createVolume(client, timeout);
            stageWithWrongKey(node, volume);
            VolumeKey key = new VolumeKey(keyOf(client, volume));
            try (AttachedVolume attached = service.heads().attach(volume, key, 1, false)) {
                attached.awaitReady(timeout);
                CompletableFuture.completedFuture(new byte[WRITE_BYTES])
                        .thenComposeAsync(bytes -> attached.write(0, bytes), attached.loop())
                        .thenComposeAsync(_ -> attached.read(0, WRITE_BYTES), attached.loop())
                        .join();
            }
        }
        System.out.println(COMPLETE);
    }

    /** Returns the ID of the volume once its claim is bound. */
    private static String createVolume(KubernetesClient client, Duration timeout) {
        PersistentVolumeClaim claim = client.resource(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withNamespace("default")
                        .withName("rehearsal")
                        .endMetadata()
                        .withNewSpec()
                        .withAccessModes("ReadWriteOnce")
                        .withNewResources()
                        .addToRequests("storage", new Quantity(Long.toString(VolumeNames.MIN_BYTES)))
                        .endResources()
                        .endSpec()
                        .build())
                .create();
        return client.resource(claim)
                .waitUntilCondition(
                        current -> current.getSpec().getVolumeName() != null, timeout.toSeconds(), TimeUnit.SECONDS)
                .getSpec()
                .getVolumeName();
    }

    private static String keyOf(KubernetesClient client, String volume) {
        String encoded = client.secrets()
                .inNamespace(VolumeNames.KEY_NAMESPACE)
                .withName(volume)
                .require()
                .getData()
                .get(CsiDriver.KEY);
        return new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
    }

    private static void stageWithWrongKey(StorageConfig node, String volume) {
        try (CriChannel driver = CriChannel.open(node.pluginFolder().resolve(CsiDriver.NAME + ".sock"))) {
            var _ = NodeGrpc.newBlockingStub(driver.channel())
                    .nodeStageVolume(Csi.StageRequest.newBuilder()
                            .setVolumeId(volume)
                            .setStagingTargetPath(
                                    node.folder().resolve("staged").toString())
                            .setVolumeCapability(
                                    Csi.Capability.newBuilder().setMount(Csi.Capability.Mount.getDefaultInstance()))
                            .putSecrets(CsiDriver.KEY, VolumeKey.generate())
                            .build());
        } catch (StatusRuntimeException _) {
            // The driver refuses the key before it creates a device.
        }
    }
}
