// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Labels;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeSpec;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.Recovery;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.storage.catalog.Question;
import net.statemesh.storage.catalog.View;
import net.statemesh.volumes.backup.Backups;
import net.statemesh.volumes.source.Storage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings back the volumes that were created after the backup from which the zone was restored. Each returns to its
 * project as a deleted volume that does not expire. Only the controller's loop uses an instance.
 */
final class LostVolumes {
    /** Annotation of a Volume that this class has created. */
    private static final String RECOVERED = ApiGroup.GROUP + "/recovered";

    private static final Duration RETRY = Duration.ofSeconds(10);
    private static final Duration RENEWAL_INTERVAL = Duration.ofHours(1);
    private static final Logger LOG = LoggerFactory.getLogger(LostVolumes.class);

    private final ZoneObjects objects;
    private final Storage storage;
    private final Sources sources;
    private final InstantSource clock;
    private final RecoveryKeys keys;
    private final Map<String, Instant> retryAt = new HashMap<>();
    private final Map<String, String> obstacles = new HashMap<>();
    private Instant renewAt = Instant.MIN;

    LostVolumes(ZoneObjects objects, Storage storage, Sources sources, InstantSource clock) {
        this.objects = objects;
        this.storage = storage;
        this.sources = sources;
        this.clock = clock;
        keys = new RecoveryKeys(objects.client, clock);
    }

    /** Returns whether a Volume was recovered, and no claim has taken it since. */
    static boolean awaitsClaim(Volume volume) {
        return volume.getMetadata().getAnnotations().containsKey(RECOVERED) && !ClaimedVolumes.wasClaimed(volume);
    }

    /** Returns whether an entry without a Volume is newer than the restored backup, and not a deleted project's. */
    static boolean isUnknown(ZoneObjects objects, VolumeState state) {
        return !Backups.isTrial(state.id())
                && !objects.hasKey(state)
                && objects.persistent(state.id()).isEmpty();
    }

    /** Call this before the volumes of the same survey are reconciled. */
    void recover(View zone) throws InterruptedException {
        Map<String, Volume> known = new HashMap<>();
        objects.volumes().forEach(volume -> known.put(volume.getMetadata().getName(), volume));
        List<VolumeState> lost = Stream.concat(
                        zone.volumes().stream().filter(state -> !objects.hasKey(state)),
                        rememberedOnly(zone, known.keySet(), objects::standings))
                .filter(state -> !state.sealedKey().isEmpty() && neverHadKey(known.get(state.id())))
                .toList();
        Set<String> ids = lost.stream().map(VolumeState::id).collect(Collectors.toSet());
        retryAt.keySet().retainAll(ids);
        obstacles.keySet().retainAll(ids);
        for (VolumeState state : lost) {
            if (clock.instant().isAfter(retryAt.getOrDefault(state.id(), Instant.MIN))) {
                attempt(state, zone.find(state.id()).isPresent(), known.containsKey(state.id()));
            }
        }
        // A volume that waits for its project may need a key whose time is over.
        if (lost.isEmpty() && clock.instant().isAfter(renewAt)) {
            renewKeys();
        }
    }

    /** A key that was deleted under a known volume is reported instead, because somebody may have meant to. */
    private static boolean neverHadKey(@Nullable Volume volume) {
        return volume == null
                || awaitsClaim(volume)
                || volume.getStatus() == null
                || volume.getStatus().copies().isEmpty();
    }

    /** Returns the entries of a lost catalog on which their nodes agree, for volumes that the API does not know. */
    static Stream<VolumeState> rememberedOnly(
            View zone, Set<String> known, Supplier<Map<String, Question.Standing>> standings) {
        Map<String, Map<String, VolumeState>> remembered = new HashMap<>();
        zone.reports()
                .forEach((node, report) -> report.unrecovered().values().stream()
                        .filter(entry -> !known.contains(entry.id())
                                && zone.find(entry.id()).isEmpty())
                        .forEach(entry -> remembered
                                .computeIfAbsent(entry.id(), _ -> new HashMap<>())
                                .put(node, entry)));
        Map<String, Question.Standing> nodes = remembered.isEmpty() ? Map.of() : standings.get();
        return remembered.values().stream()
                .flatMap(byNode ->
                        Recovery.of(
                                byNode,
                                node -> !nodes.containsKey(node)
                                        || nodes.get(node).isVouched())
                                .stream())
                .map(Command.Recover::state);
    }

    private void attempt(VolumeState state, boolean isInCatalog, boolean hasObject) throws InterruptedException {
        try {
            SealedKey sealed = keys.open(state)
                    .orElseThrow(() -> new IOException("the restored backup has no recovery key for it"));
            if (!isInCatalog) {
                storage.catalog().await(new Question.Decide(new Command.Recover(state.id(), state)));
            }
            // The survey may be outdated. A volume that is destroyed leaves the catalog before its key is deleted.
            if (sources.findKey(state.id()).isEmpty()
                    && storage.find(state.id()).isPresent()) {
                if (!hasObject) {
                    createObject(state.id(), sealed);
                }
                sources.storeKey(state.id(), sealed.key());
                LOG.info(
                        "event=volume-recovered volume={} claim={}/{}",
                        state.id(),
                        sealed.holder().project(),
                        sealed.claim());
            }
        } catch (IOException | KubernetesClientException e) {
            retryAt.put(state.id(), clock.instant().plus(RETRY));
            String cause = String.valueOf(e.getMessage());
            if (!cause.equals(obstacles.put(state.id(), cause))) {
                LOG.warn("event=volume-not-recovered volume={} cause=\"{}\"", state.id(), cause);
            }
        }
    }

    private void createObject(String id, SealedKey sealed) throws IOException {
        SealedKey.Holder holder = sealed.holder();
        if (!holder.isSucceededBy(SealedKey.Holder.of(objects.client, holder.project()))) {
            throw new IOException("'" + sealed.claim() + "' waits for its project: statemesh projects create "
                    + holder.project() + (holder.owner().isEmpty() ? "" : " --owner " + holder.owner()));
        }
        String now = clock.instant().truncatedTo(ChronoUnit.SECONDS).toString();
        Volume volume = new Volume();
        volume.setMetadata(new ObjectMetaBuilder()
                .withNamespace(holder.project())
                .withName(id)
                .addToLabels(Labels.APPLICATION, ClaimedVolumes.ANY_APPLICATION)
                .addToAnnotations(RECOVERED, now)
                .addToAnnotations(RestoredVolume.ANNOTATION, now)
                .build());
        volume.setSpec(new VolumeSpec(List.of(), null, false));
        Volume created = objects.client.resource(volume).create();
        created.setStatus(VolumeStatus.pending(sealed.claim(), "", "", now));
        objects.client.resource(created).updateStatus();
    }

    private void renewKeys() {
        try {
            keys.renew();
            renewAt = clock.instant().plus(RENEWAL_INTERVAL);
        } catch (KubernetesClientException e) {
            renewAt = clock.instant().plus(RETRY);
            LOG.warn("event=recovery-key-not-renewed cause=\"{}\"", e.getMessage());
        }
    }
}
