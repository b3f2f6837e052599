// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.endtoend;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import net.statemesh.api.Quantities;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.api.volume.RestoreStatus;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.api.volume.VolumeSpec;
import net.statemesh.api.volume.VolumeStatus;

/**
 * Writes the statuses that the volume controller would. The access key {@code wrong} is refused, the restore of a volume called {@code damaged} loses an
 * extent, and that of a volume called {@code slow} stops halfway until it gets the access key {@code renewed}. No node has space
 * for a volume called {@code oversized}.
 */
final class PlayedVolumeController implements AutoCloseable {
    private static final long MIB = 1 << 20;
    private static final String TIME = "2026-12-24T00:00:00Z";

    final KubernetesClient client;

    private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();

    PlayedVolumeController(Path kubeconfig) {
        this(kubeconfig, true);
    }

    /** @param isPolling whether it reconciles all claims by itself, or only those that the test passes to it */
    PlayedVolumeController(Path kubeconfig, boolean isPolling) {
        Config config = Config.fromKubeconfig(kubeconfig.toFile());
        config.setClientKeyAlgo("EC");
        client = new KubernetesClientBuilder().withConfig(config).build();
        if (isPolling) {
            var _ = loop.scheduleWithFixedDelay(this::reconcile, 0, 100, TimeUnit.MILLISECONDS);
        }
    }

    /** The JSON of one entry. */
    Optional<String> credentials(String secret, String key) {
        return Optional.ofNullable(client.secrets().withName(secret).get())
                .map(found -> found.getData().get(key))
                .map(encoded -> new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8));
    }

    private void reconcile() {
        try {
            client.persistentVolumeClaims().list().getItems().forEach(this::reconcile);
        } catch (KubernetesClientException _) {
            // The command changed the object meanwhile; the next round sees that.
        }
    }

    void reconcile(PersistentVolumeClaim claim) {
        String id = VolumeNames.idOfClaim(claim.getMetadata().getUid());
        Volume volume = client.resources(Volume.class).withName(id).get();
        if (volume == null) {
            Volume fresh = new Volume();
            fresh.setMetadata(new ObjectMetaBuilder().withName(id).build());
            fresh.setSpec(new VolumeSpec(List.of(), null, false));
            volume = client.resource(fresh).create();
        }
        VolumeStatus status = status(claim, volume.getSpec());
        if (!status.equals(volume.getStatus())) {
            volume.setStatus(status);
            client.resource(volume).updateStatus();
        }
    }

    private VolumeStatus status(PersistentVolumeClaim claim, VolumeSpec spec) {
        String name = claim.getMetadata().getName();
        String source = claim.getMetadata().getAnnotations().getOrDefault(VolumeNames.SOURCE, "");
        String access = credentials(
                        BackupAccess.RESTORE_SECRET, BackupAccess.restoreKeyOf(name, source.replaceFirst("#.*", "")))
                .orElse("");
        if (access.contains("\"wrong\"")) {
            return VolumeStatus.pending(name, "InvalidAccessKeyId", "", "");
        }
        if (name.equals("oversized")) {
            return VolumeStatus.pending(name, VolumeStatus.NEEDS_SPACE + "two nodes", "", "");
        }
        boolean isFilling = name.equals("slow") && !access.contains("\"renewed\"");
        List<RestoreStatus.Missing> missing =
                name.equals("damaged") ? List.of(new RestoreStatus.Missing(MIB, MIB, "extents/abc")) : List.of();
        RestoreStatus restore =
                new RestoreStatus(source, 30, "", TIME, "", 10 * MIB, 5 * MIB, missing.size() * MIB, missing);
        return new VolumeStatus(
                name,
                isFilling ? VolumeStatus.Phase.FILLING : VolumeStatus.Phase.HEALTHY,
                "",
                Quantities.bytes(claim.getSpec().getResources().getRequests().get("storage")),
                0,
                0,
                "",
                3,
                List.of(),
                spec.snapshots().stream()
                        .map(each -> new VolumeStatus.Snapshot(each, TIME, MIB))
                        .toList(),
                isFilling ? source : "",
                "",
                "",
                spec.backup() == null ? null : backup(spec.backup()),
                null,
                source.isEmpty() ? null : isFilling ? restore : restore.completed(TIME),
                0);
    }

    private VolumeStatus.Backup backup(VolumeSpec.Backup wanted) {
        String access = credentials(BackupAccess.SECRET, BackupAccess.keyOf(wanted.url()))
                .orElse("");
        return new VolumeStatus.Backup(
                wanted.url(),
                wanted.nonce(),
                TIME,
                access.contains("\"wrong\"") ? "InvalidAccessKeyId" : "",
                List.of("20261224T000000Z-pvc-1"),
                MIB,
                TIME,
                access.contains("\"appender\"") ? "old backups were not deleted" : "");
    }

    @Override
    public void close() {
        loop.close();
        client.close();
    }
}
