// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.Quantities;
import net.statemesh.api.SystemNames;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeStatus;

/**
 * Counts a project's snapshots against its storage quota. The API server counts only claims, so a second ResourceQuota
 * allows claims only what the snapshots have left.
 */
record SnapshotQuota(ZoneObjects objects, String project) {
    private static final String STORAGE = "requests.storage";

    /** Explains why the project cannot take another snapshot. Empty if it can. */
    Optional<String> refusal() {
        return limitBytes(SystemNames.PROJECT_POLICIES).flatMap(limit -> {
            long claimed = objects.quota(project, SystemNames.PROJECT_POLICIES)
                    .map(ResourceQuota::getStatus)
                    .map(status -> Quantities.bytes(status.getUsed().get(STORAGE)))
                    .orElse(0L);
            long snapshots = snapshotBytes();
            return claimed + snapshots <= limit
                    ? Optional.empty()
                    : Optional.of(
                            "volumes use %s and snapshots %s, but the project's storage quota is %s. Delete a snapshot, or ask the administrator for a larger quota"
                                    .formatted(text(claimed), text(snapshots), text(limit)));
        });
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
        return objects.quota(project, quota)
                .map(ResourceQuota::getSpec)
                .map(spec -> spec.getHard().get(STORAGE))
                .map(Quantities::bytes);
    }

    /** The snapshots of deleted volumes do not count, just as their claims no longer do. */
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
