// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.api.volume.VolumeSpec;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.CopyPlacement;
import net.statemesh.block.catalog.Host;
import net.statemesh.block.catalog.Recovery;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.machine.DnsNames;
import net.statemesh.storage.catalog.Question;
import net.statemesh.storage.catalog.View;
import net.statemesh.storage.head.VolumeKey;
import net.statemesh.volumes.backup.Backups;
import net.statemesh.volumes.source.Storage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles one volume once: provisions, binds and expands it, manages its snapshots and backups, and writes its
 * status. An instance is confined to one thread. For {@link #run}, a null claim means that the volume is deleted. It is
 * then destroyed after a week, on purge, or if it never held data, but not while it is mounted or a restore reads its
 * snapshots.
 */
final class Reconciliation {
    record Dependencies(
            ZoneObjects objects,
            Storage storage,
            Sources sources,
            Backups backups,
            Clock clock,
            Membership membership) {
        /** Deletes the key last, so that remaining data stays readable. */
        void destroy(String volume) throws IOException, InterruptedException {
            storage.catalog().decide(new Command.Remove(volume));
            storage.fills().withdraw(volume);
            objects.client.persistentVolumes().withName(volume).delete();
            objects.client
                    .secrets()
                    .inNamespace(VolumeNames.KEY_NAMESPACE)
                    .withName(volume)
                    .delete();
        }
    }

    /** How long nodes get to report to a new catalog before a single replica is taken to be the last one. */
    private static final Duration REPORTING_TIME = Duration.ofMinutes(2);

    /** How often the deletion time of a volume that is still mounted moves forward. */
    private static final Duration EXPIRY_STEP = Duration.ofHours(1);

    private static final Logger LOG = LoggerFactory.getLogger(Reconciliation.class);

    private final Dependencies means;
    private final String id;
    private final String project;
    private final VolumeStatus before;
    private final String name;
    private final Restoration restoration;
    private String deletedAt;
    private @Nullable PersistentVolumeClaim claim;
    private Volume volume;

    Reconciliation(Dependencies means, Volume volume, @Nullable PersistentVolumeClaim claim) {
        this.means = means;
        this.volume = volume;
        this.claim = claim;
        id = volume.getMetadata().getName();
        project = volume.getMetadata().getNamespace();
        name = claim != null
                ? claim.getMetadata().getName()
                : volume.getStatus() != null ? volume.getStatus().claim() : id;
        before = Objects.requireNonNullElse(volume.getStatus(), VolumeStatus.pending(name, "", "", ""));
        restoration = new Restoration(means, project, id, name, before);
        deletedAt = claim != null
                ? ""
                : before.deletedAt().isEmpty()
                        ? means.clock.instant().truncatedTo(ChronoUnit.SECONDS).toString()
                        : before.deletedAt();
    }

    void withoutCatalog(String why) {
        write(before.unknown(why));
    }

    /** After a failure, the Volume's status gives the reason. */
    Outcome run(View zone, CopyPlacement placement) throws IOException, InterruptedException {
        if (claim != null && !before.deletedAt().isEmpty() && volume.getSpec().purge()) {
            cancelPurge();
            return Outcome.DONE;
        }
        if (claim != null && !claim.isMarkedForDeletion() && !ClaimedVolumes.isLabelledFor(claim, volume)) {
            update(ClaimedVolumes.labelledFor(claim, volume.getMetadata()), volume.getSpec());
            return Outcome.DONE;
        }
        VolumeState state = (zone.find(id).isPresent() ? zone.find(id) : means.storage.find(id)).orElse(null);
        if (state == null && recover(zone)) {
            return Outcome.DONE;
        }
        VolumeHealth health = state == null ? null : new VolumeHealth(state, zone, placement);
        if (claim == null && health != null && (!health.usedOn().isEmpty() || LostVolumes.awaitsClaim(volume))) {
            postponeExpiry();
        }
        if (claim == null && shouldDestroy(health)) {
            means.destroy(id);
            means.objects.client.resource(volume).delete();
            LOG.info("event=volume-destroyed volume={} claim={}/{} deletedAt={}", id, project, name, deletedAt);
            return Outcome.DONE;
        }
        if (health == null && !before.copies().isEmpty()) {
            withoutCatalog(
                    "the volume is missing from the storage catalog, and its replicas remain on their nodes: statemesh status");
            return Outcome.FAILED;
        }
        String complaint = "";
        boolean waitsForNodes = false;
        try {
            if (health != null) {
                keep(health.state(), placement);
            } else if (claim != null) {
                waitsForNodes = !create(claim);
            }
        } catch (IOException | IllegalArgumentException | UncheckedIOException e) {
            complaint = String.valueOf(e.getMessage());
        }
        String message = Stream.of(complaint, restoration.loss())
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(". "));
        VolumeStatus status = health == null
                ? VolumeStatus.pending(name, message, restoration.source(), deletedAt)
                : health.status(name, message, restoration.source(), deletedAt, backup(health.state()));
        write(status.withTransfers(means.backups.progress(id).orElse(null), restoration.status()));
        restoration.stored();
        bind(state, status);
        if (!complaint.isEmpty()) {
            return Outcome.FAILED;
        }
        if (!waitsForNodes) {
            return Outcome.DONE;
        }
        return restoration.status() == null ? Outcome.WAITS_FOR_NODES : Outcome.RESTORE_WAITS_FOR_NODES;
    }

    /** Returns whether the volume was taken over from a lost catalog. */
    private boolean recover(View zone) throws IOException, InterruptedException {
        Map<String, Question.Standing> nodes = means.objects.standings();
        Predicate<String> isVouched =
                node -> !nodes.containsKey(node) || nodes.get(node).isVouched();
        Set<String> recorded =
                before.copies().stream().map(VolumeStatus.Copy::node).collect(Collectors.toSet());
        Map<String, VolumeState> remembered = new HashMap<>();
        zone.reports()
                .forEach((node, report) -> Optional.ofNullable(
                                report.unrecovered().get(id))
                        .filter(entry -> id.equals(entry.id()) && (isVouched.test(node) || recorded.contains(node)))
                        .ifPresent(entry -> remembered.put(node, entry)));
        Optional<Command.Recover> recovery = Recovery.of(remembered, isVouched);
        long catalogAgeMillis =
                means.clock.millis() - means.membership.directory().generation();
        if (recovery.isEmpty() && !remembered.isEmpty() && catalogAgeMillis > REPORTING_TIME.toMillis()) {
            recovery = Recovery.ofLastReplica(remembered, recorded, nodes.keySet());
        }
        if (recovery.isPresent()) {
            means.storage.catalog().decide(recovery.get());
            LOG.info("event=volume-recovered volume={} nodes={}", id, remembered.keySet());
        }
        return recovery.isPresent();
    }

    /** A claim has undeleted the volume while its purge waited. Its next deletion must keep it for a week again. */
    private void cancelPurge() {
        update(
                volume.getMetadata(),
                new VolumeSpec(volume.getSpec().snapshots(), volume.getSpec().backup(), false));
    }

    private void update(ObjectMeta metadata, VolumeSpec spec) {
        Volume changed = new Volume();
        changed.setMetadata(metadata);
        changed.setSpec(spec);
        means.objects.client.resource(changed).update();
    }

    /** The embedded API server deletes a claim under its pods. The week must not pass while they still write. */
    private void postponeExpiry() {
        Instant now = means.clock.instant().truncatedTo(ChronoUnit.SECONDS);
        if (now.isAfter(Instant.parse(deletedAt).plus(EXPIRY_STEP))) {
            deletedAt = now.toString();
        }
    }

    private boolean shouldDestroy(@Nullable VolumeHealth health) {
        boolean neverHeldData = health == null
                ? before.copies().isEmpty()
                : health.state().copies().inStep().isEmpty();
        boolean isDue = volume.getSpec().purge()
                || means.clock.instant().isAfter(Instant.parse(deletedAt).plus(VolumeNames.KEPT));
        return (isDue || neverHeldData)
                && (health == null || health.usedOn().isEmpty())
                && !means.objects.isSource(text -> text.startsWith(id + "#"));
    }

    /** Returns false while storage services start. That has no message, because clients take one for a refusal. */
    private boolean create(PersistentVolumeClaim wanted) throws IOException, InterruptedException {
        Host.Tier lowest = means.objects.lowestTier(project);
        int excluded = (int) means.objects.standings().values().stream()
                .filter(node -> !node.tier().isAtLeast(lowest))
                .count();
        int nodes = means.membership.nodes() - excluded;
        if (nodes < 2 && excluded > 0) {
            throw new IOException(
                    "a volume needs two nodes of the project's lowest trust tier or higher, and this zone has " + nodes
                            + ": ask its administrator for more, or lower the tier with statemesh projects trust");
        }
        if (nodes < 2) {
            throw new IOException(
                    "a volume needs two nodes, and this zone has one: add a node, or start a zone with statemesh up --nodes 3");
        }
        ClaimTerms terms = termsOf(wanted);
        long sizeBytes = terms.sizeBytes();
        String asked = wanted.getMetadata().getAnnotations().get(VolumeNames.SOURCE);
        if (asked != null) {
            Restoration.Prepared prepared = restoration.prepare(wanted, asked);
            claim = prepared.claim();
            terms = termsOf(prepared.claim());
            sizeBytes = Math.max(sizeBytes, prepared.sizeBytes());
            // The choice of backup is stored before any of it is fetched.
            write(VolumeStatus.pending(name, "", restoration.source(), "").withTransfers(null, restoration.status()));
        }
        requireQuota(sizeBytes, "");
        String key = means.sources.keyOrNew(id);
        Command.Create create = new Command.Create(
                id,
                sizeBytes,
                Math.min(terms.copies(), nodes),
                terms.fast(),
                new VolumeKey(key).check(),
                asked != null,
                new RecoveryKeys(means.objects.client, means.clock).seal(id, key, project, name));
        if (!means.membership.requestNodes(create)) {
            return false;
        }
        means.storage.catalog().decide(create);
        return true;
    }

    private void requireQuota(long sizeBytes, String prefix) throws IOException {
        Optional<String> refusal = new SnapshotQuota(means.objects, project).refusal(id, sizeBytes);
        if (refusal.isPresent()) {
            throw new IOException(prefix + refusal.get());
        }
    }

    private ClaimTerms termsOf(PersistentVolumeClaim wanted) throws IOException {
        return ClaimTerms.of(
                wanted,
                means.objects.classOf(wanted).orElseThrow(() -> new IOException("its StorageClass does not exist")));
    }

    private void keep(VolumeState state, CopyPlacement placement) throws IOException, InterruptedException {
        restoration.proceed(state);
        removeSnapshots(state);
        Optional<String> refusal = addSnapshots(state);
        resize(state, placement);
        means.sources.requireKey(state);
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
    }

    private void resize(VolumeState state, CopyPlacement placement) throws IOException, InterruptedException {
        long sizeBytes = claim == null ? 0 : ClaimTerms.sizeOf(claim);
        if (claim != null
                && sizeBytes < state.sizeBytes()
                && state.copies().placed().isEmpty()
                && !state.filling()
                && claim.getSpec().getVolumeName() == null) {
            // No node had the capacity, so the volume is empty. The next reconciliation creates it with the smaller
            // size.
            means.storage.catalog().decide(new Command.Remove(id));
        } else if (sizeBytes > state.sizeBytes()) {
            requireQuota(sizeBytes, VolumeStatus.cannotGrowTo(sizeBytes));
            List<String> refusals = placement.refusalsToGrow(state, sizeBytes);
            if (!refusals.isEmpty()) {
                throw new IOException(VolumeStatus.cannotGrowTo(sizeBytes) + String.join("; ", refusals)
                        + ". Request a smaller size, or free disk space on those nodes. " + VolumeHealth.PURGE_ADVICE);
            }
            means.storage.catalog().decide(new Command.Grow(id, sizeBytes));
        }
    }

    private void removeSnapshots(VolumeState state) throws IOException, InterruptedException {
        List<String> wanted = volume.getSpec().snapshots();
        for (VolumeState.Snapshot each : state.snapshots().all()) {
            boolean isNeeded = Backups.isTool(each.name())
                    ? means.backups.isRunning(id)
                    : wanted.contains(each.name()) || means.objects.isSource((id + "#" + each.name())::equals);
            if (!isNeeded) {
                means.storage.catalog().decide(new Command.RemoveSnapshot(id, each.id()));
            }
        }
    }

    /** Returns the reason if the quota does not allow them. */
    private Optional<String> addSnapshots(VolumeState state) throws IOException, InterruptedException {
        for (String each : volume.getSpec().snapshots()) {
            if (DnsNames.isLabel(each) && state.snapshots().named(each).isEmpty()) {
                Optional<String> refusal = new SnapshotQuota(means.objects, project).refusal();
                if (refusal.isPresent()) {
                    return Optional.of(VolumeStatus.cannotTake(each) + refusal.get());
                }
                means.storage.catalog().decide(new Command.AddSnapshot(id, each));
            }
        }
        return Optional.empty();
    }

    private VolumeStatus.@Nullable Backup backup(VolumeState state) {
        VolumeSpec.Backup wanted = volume.getSpec().backup();
        if (wanted == null
                || claim == null
                || state.filling()
                || state.copies().inStep().isEmpty()) {
            return wanted == null ? null : before.backup();
        }
        return means.backups.tend(
                new Backups.Order(
                        project,
                        id,
                        wanted,
                        () -> means.sources.key(id),
                        () -> means.sources.repository(project, wanted.url()),
                        backup -> means.objects.isSource(text -> text.endsWith("#" + backup)),
                        new Backups.Details(
                                name,
                                Objects.requireNonNullElse(claim.getSpec().getStorageClassName(), ""),
                                restoration.status(),
                                means.objects::exists)),
                before.backup());
    }

    private void bind(@Nullable VolumeState state, VolumeStatus status) {
        Binding binding = new Binding(means.objects);
        if (claim == null) {
            binding.release(id);
        } else if (state == null || state.copies().placed().isEmpty()) {
            binding.explain(claim, status.message());
        } else {
            binding.bind(claim, state, volume.getSpec().backup());
        }
    }

    private void write(VolumeStatus status) {
        if (!status.equals(volume.getStatus())) {
            Volume changed = new Volume();
            changed.setMetadata(volume.getMetadata());
            changed.setSpec(volume.getSpec());
            changed.setStatus(status);
            volume = means.objects.client.resource(changed).updateStatus();
        }
    }
}
