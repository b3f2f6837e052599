// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.storage.catalog.View;
import net.statemesh.volumes.backup.Backups;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Destroys the catalog entries that have had no Volume for a week, such as those of a deleted project. Their
 * PersistentVolumes record since when, which is also how an administrator finds and purges them. Not thread-safe.
 */
final class Orphans {
    private static final Logger LOG = LoggerFactory.getLogger(Orphans.class);

    private final Reconciliation.Dependencies means;

    /** An entry without a PersistentVolume has only this time, which a restart resets. */
    private final Map<String, Instant> firstSeen = new HashMap<>();

    Orphans(Reconciliation.Dependencies means) {
        this.means = means;
    }

    /** @param inProjects the IDs of the volumes that have a Volume */
    void clear(View zone, Set<String> inProjects) throws IOException, InterruptedException {
        Set<String> orphans = zone.volumes().stream()
                .filter(state -> !LostVolumes.isUnknown(means.objects(), state))
                .map(VolumeState::id)
                .filter(id -> !inProjects.contains(id))
                .collect(Collectors.toSet());
        firstSeen.keySet().retainAll(orphans);
        inProjects.forEach(id -> means.objects().persistent(id).ifPresent(this::unmark));
        Instant now = means.clock().instant().truncatedTo(ChronoUnit.SECONDS);
        for (String id : orphans) {
            if (Backups.isTrial(id) ? means.backups().isIdle() : isDue(id, now)) {
                means.destroy(id);
                LOG.info("event=volume-destroyed volume={} why=\"it has no Volume object\"", id);
            }
        }
    }

    private boolean isDue(String id, Instant now) {
        Instant since = firstSeen.computeIfAbsent(id, _ -> now);
        PersistentVolume persistent = means.objects().persistent(id).orElse(null);
        if (persistent != null) {
            Map<String, String> annotations = ObjectMetadata.annotations(persistent);
            Optional<Instant> marked = time(annotations.getOrDefault(VolumeNames.ORPHANED_AT, ""));
            if (marked.isEmpty()) {
                update(persistent, metadata -> metadata.addToAnnotations(VolumeNames.ORPHANED_AT, now.toString()));
                return false;
            }
            if (annotations.containsKey(VolumeNames.PURGE)) {
                return true;
            }
            since = marked.get();
        }
        return now.isAfter(since.plus(VolumeNames.KEPT));
    }

    private void unmark(PersistentVolume persistent) {
        if (ObjectMetadata.annotations(persistent).containsKey(VolumeNames.ORPHANED_AT)) {
            update(
                    persistent,
                    metadata -> metadata.removeFromAnnotations(VolumeNames.ORPHANED_AT)
                            .removeFromAnnotations(VolumeNames.PURGE));
        }
    }

    private void update(PersistentVolume persistent, UnaryOperator<ObjectMetaBuilder> change) {
        try {
            means.objects()
                    .client
                    .resource(persistent
                            .edit()
                            .withMetadata(change.apply(persistent.getMetadata().edit())
                                    .build())
                            .build())
                    .update();
        } catch (KubernetesClientException e) {
            // The next pass tries again, and must not be delayed for the volumes that are in use.
            LOG.debug(
                    "event=not-marked volume={} cause=\"{}\"",
                    persistent.getMetadata().getName(),
                    e.getMessage());
        }
    }

    private static Optional<Instant> time(String text) {
        try {
            return Optional.of(Instant.parse(text));
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
