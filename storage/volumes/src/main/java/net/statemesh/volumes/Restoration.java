// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;
import net.statemesh.api.volume.RestoreStatus;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.store.Geometry;
import net.statemesh.volumes.source.FillProgress;
import net.statemesh.volumes.source.FillServer;
import org.jspecify.annotations.Nullable;

/**
 * The part of one reconciliation that restores a volume from a snapshot or a backup, and keeps {@code status.restore}
 * current. Not thread-safe. The caller writes the status.
 */
final class Restoration {
    /**
     * How long missing data is reported as a problem of the volume. The list of ranges stays in the status for good.
     */
    private static final Duration LOSS_REPORTED = Duration.ofDays(7);

    /** @param claim with the storage class of the backup, if it named none */
    record Prepared(PersistentVolumeClaim claim, long sizeBytes) {}

    private final Reconciliation.Dependencies means;
    private final String project;
    private final String id;
    private final String name;
    private String source;
    private @Nullable RestoreStatus status;

    Restoration(Reconciliation.Dependencies means, String project, String id, String name, VolumeStatus before) {
        this.means = means;
        this.project = project;
        this.id = id;
        this.name = name;
        source = before.source();
        status = before.restore();
    }

    /** The exact snapshot or backup, once it is chosen. */
    String source() {
        return source;
    }

    @Nullable
    RestoreStatus status() {
        return status;
    }

    /** Chooses the snapshot or backup that a new claim asks for. */
    Prepared prepare(PersistentVolumeClaim claim, String asked) throws IOException, InterruptedException {
        String volume = claim.getMetadata().getAnnotations().getOrDefault(VolumeNames.SOURCE_VOLUME, "");
        Sources.Opened opened = means.sources().open(project, name, source.isEmpty() ? asked : source, volume);
        opened.source().close();
        PersistentVolumeClaim classified = withClass(claim, opened.storageClass());
        if (status == null) {
            boolean hasOtherClass = !opened.storageClass().isEmpty()
                    && !opened.storageClass().equals(classified.getSpec().getStorageClassName());
            begin(
                    opened,
                    hasOtherClass
                            ? "the volume does not have the storage class '" + opened.storageClass()
                                    + "' that its backup was made with; --class chooses one"
                            : "");
        }
        return new Prepared(classified, ClaimTerms.rounded(opened.source().sizeBytes()));
    }

    private PersistentVolumeClaim withClass(PersistentVolumeClaim claim, String storageClass) {
        PersistentVolumeClaim changed = claim.edit()
                .editSpec()
                .withStorageClassName(storageClass)
                .endSpec()
                .build();
        return claim.getSpec().getStorageClassName() == null
                        && means.objects().classOf(changed).isPresent()
                ? means.objects().client.resource(changed).update()
                : claim;
    }

    private RestoreStatus begin(Sources.Opened opened, String warning) {
        source = opened.exact();
        status = new RestoreStatus(
                source,
                opened.keep(),
                Stream.of(opened.warning(), warning)
                        .filter(text -> !text.isEmpty())
                        .collect(Collectors.joining("; ")),
                now().toString(),
                "",
                (long) opened.source().extents().cardinality() * Geometry.STANDARD.extentBytes(),
                0,
                0,
                List.of());
        return status;
    }

    /** Keeps the source on offer while the volume is filling. The exception says why the restore is not advancing. */
    void proceed(VolumeState state) throws IOException, InterruptedException {
        FillServer fills = means.storage().fills();
        if (!state.filling()) {
            fills.withdraw(id);
            if (status != null && status.completedAt().isEmpty()) {
                status = status.completed(now().toString());
            }
            return;
        }
        FillProgress progress = fills.progress(id).orElse(null);
        if (progress != null && status != null) {
            status = progress.applyTo(status);
        }
        if (!fills.offers(id) || status == null) {
            String key = means.sources().key(id);
            Sources.Opened opened = means.sources().open(project, name, source, "");
            // A restore that an earlier release started has no status yet.
            RestoreStatus stored = status == null ? begin(opened, "") : status;
            fills.offer(id, opened.source(), key, progress == null ? FillProgress.resumed(stored) : progress);
        }
        if (!fills.failure(id).isEmpty()) {
            throw new IOException("the restore is retrying, because " + fills.failure(id));
        }
    }

    /** Call this once the API server has stored {@link #status}. */
    void stored() {
        RestoreStatus current = status;
        if (current != null) {
            means.storage().fills().progress(id).ifPresent(progress -> progress.reported(current));
        }
    }

    /** A sentence about missing data for the status message, or nothing. */
    String loss() {
        if (status == null
                || status.missingBytes() == 0
                || (!status.completedAt().isEmpty()
                        && now().isAfter(Instant.parse(status.completedAt()).plus(LOSS_REPORTED)))) {
            return "";
        }
        return Quantities.ofBytes(status.missingBytes())
                + " could not be restored, because objects of the backup are missing or corrupt: statemesh volumes info "
                + name;
    }

    private Instant now() {
        return means.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    }
}
