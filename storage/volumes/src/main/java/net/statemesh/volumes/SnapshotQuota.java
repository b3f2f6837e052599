// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.Quantities;
import net.statemesh.api.SystemNames;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.block.store.Geometry;

/**
 * Counts what the API server omits from a project's storage quota, which covers only claims. A second ResourceQuota
 * allows claims only what snapshots have left. It omits deleted volumes, because it would refuse the claim that restores one.
 */
record SnapshotQuota(ZoneObjects objects, String project) {
    private static final String STORAGE = "requests.storage";

    /** Explains why the project cannot take another snapshot. Empty if it can. */
    Optional<String> refusal() {
        return refusal("", 0);
    }

    /** Explains why this volume cannot be created with this size, or grow to it. Empty if it can. */
    Optional<String> refusal(String id, long sizeBytes) {
        return limitBytes(projectQuota()).flatMap(limit -> {
            List<Volume> volumes = objects.volumes(project);
            Map<String, PersistentVolumeClaim> claims = ClaimedVolumes.of(objects.allClaims(project), volumes);
            long claimed = 0;
            long deleted = 0;
            for (Volume volume : volumes) {
                String name = volume.getMetadata().getName();
                VolumeStatus status =
                        Objects.requireNonNullElse(volume.getStatus(), VolumeStatus.pending(name, "", "", ""));
                PersistentVolumeClaim claim = claims.remove(project + "/" + name);
                if (claim != null) {
                    claimed += countedBytes(claim, name.equals(id) ? sizeBytes : status.sizeBytes());
                } else if (!status.copies().isEmpty()) {
                    deleted += status.sizeBytes() + (status.deletedAt().isEmpty() ? 0 : status.snapshotBytes());
                }
            }
            for (Map.Entry<String, PersistentVolumeClaim> other : claims.entrySet()) {
                claimed += countedBytes(other.getValue(), other.getKey().equals(project + "/" + id) ? sizeBytes : 0);
            }
            long snapshots = snapshotBytes();
            return claimed + snapshots + deleted <= limit
                    ? Optional.empty()
                    : Optional.of(
                            "volumes need %s, snapshots %s and deleted volumes %s, but the project's storage quota is %s. Delete a snapshot, run statemesh volumes delete NAME --purge, or ask the administrator for a larger quota"
                                    .formatted(text(claimed), text(snapshots), text(deleted), text(limit)));
        });
    }

    /** The cache may not have the quota of a new project yet. */
    private Optional<ResourceQuota> projectQuota() {
        return objects.quota(project, SystemNames.PROJECT_POLICIES)
                .or(() -> objects
                        .client
                        .resourceQuotas()
                        .inNamespace(project)
                        .withField("metadata.name", SystemNames.PROJECT_POLICIES)
                        .list()
                        .getItems()
                        .stream()
                        .findFirst());
    }

    /** A volume exceeds its claim if its source or the minimum size is larger. Rounding to whole extents is free. */
    private static long countedBytes(PersistentVolumeClaim claim, long sizeBytes) {
        long requested =
                Quantities.bytes(claim.getSpec().getResources().getRequests().get("storage"));
        return sizeBytes - requested < Geometry.STANDARD.extentBytes() ? requested : sizeBytes;
    }

    /** Whether the second ResourceQuota has to be created, changed or deleted. */
    boolean isOutdated() {
        return !remainingBytes().equals(limitBytes(SystemNames.SNAPSHOT_QUOTA));
    }

    void update() {
        Optional<ResourceQuota> current = objects.quota(project, SystemNames.SNAPSHOT_QUOTA);
        Optional<Long> remaining = remainingBytes();
        if (remaining.isEmpty()) {
            current.ifPresent(quota -> objects.client.resource(quota).delete());
            return;
        }
        var wanted = objects.client.resource(new ResourceQuotaBuilder(current.orElseGet(ResourceQuota::new))
                .editOrNewMetadata()
                .withNamespace(project)
                .withName(SystemNames.SNAPSHOT_QUOTA)
                .endMetadata()
                .withNewSpec()
                .addToHard(STORAGE, Quantities.ofBytes(remaining.get()))
                .endSpec()
                .build());
        var _ = current.isPresent() ? wanted.update() : wanted.create();
    }

    /** Empty if the project has no storage quota or no snapshot data. */
    private Optional<Long> remainingBytes() {
        return limitBytes(SystemNames.PROJECT_POLICIES).flatMap(limit -> {
            long snapshots = snapshotBytes();
            return snapshots == 0 ? Optional.empty() : Optional.of(Math.max(0, limit - snapshots));
        });
    }

    private Optional<Long> limitBytes(String quota) {
        return limitBytes(objects.quota(project, quota));
    }

    private static Optional<Long> limitBytes(Optional<ResourceQuota> quota) {
        return quota.map(ResourceQuota::getSpec)
                .map(spec -> spec.getHard().get(STORAGE))
                .map(Quantities::bytes);
    }

    /** The snapshots of a deleted volume count as part of that volume. */
    private long snapshotBytes() {
        return objects.volumes(project).stream()
                .map(Volume::getStatus)
                .filter(Objects::nonNull)
                .filter(status -> status.deletedAt().isEmpty())
                .mapToLong(VolumeStatus::snapshotBytes)
                .sum();
    }

    private static Quantity text(long bytes) {
        return Quantities.ofBytes(bytes);
    }
}
