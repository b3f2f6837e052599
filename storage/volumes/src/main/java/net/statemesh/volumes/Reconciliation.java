// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.api.volume.VolumeSpec;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.CopyPlacement;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.machine.DnsNames;
import net.statemesh.storage.catalog.View;
import net.statemesh.storage.head.VolumeKey;
import net.statemesh.volumes.backup.Backups;
import net.statemesh.volumes.source.FillServer;
import net.statemesh.volumes.source.Storage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One look at one volume: makes it, binds it, grows it, keeps its snapshots and backups, and says how it is. */
final class Reconciliation {
    /** What all of them share. */
    record Means(
            ZoneObjects objects,
            Storage storage,
            Sources sources,
            Backups backups,
            Clock clock,
            Membership membership) {
        /** The key goes last: with it, data that are not removed yet stay readable. */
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

    private static final Logger LOG = LoggerFactory.getLogger(Reconciliation.class);

    private final Means means;
    private final @Nullable PersistentVolumeClaim claim;
    private final String id;
    private final String project;
    private final VolumeStatus before;
    private final String name;
    private final String deletedAt;
    private Volume volume;
    private String source;

    Reconciliation(Means means, Volume volume, @Nullable PersistentVolumeClaim claim) {
        this.means = means;
        this.volume = volume;
        this.claim = claim;
        id = volume.getMetadata().getName();
        project = volume.getMetadata().getNamespace();
        name = claim != null
                ? claim.getMetadata().getName()
                : volume.getStatus() != null ? volume.getStatus().claim() : id;
        before = Objects.requireNonNullElse(volume.getStatus(), VolumeStatus.pending(name, "", "", ""));
        source = before.source();
        deletedAt = claim != null
                ? ""
                : before.deletedAt().isEmpty()
                        ? means.clock.instant().truncatedTo(ChronoUnit.SECONDS).toString()
                        : before.deletedAt();
    }

    void withoutCatalog(String why) {
        write(before.unknown(why));
    }

    /** Whether all went well; otherwise the status says why not. */
    boolean run(View zone, CopyPlacement placement) throws IOException, InterruptedException {
        VolumeState state = (zone.find(id).isPresent() ? zone.find(id) : means.storage.find(id)).orElse(null);
        VolumeHealth health = state == null ? null : new VolumeHealth(state, zone, placement);
        if (claim == null && isToGo(health)) {
            means.destroy(id);
            means.objects.client.resource(volume).delete();
            LOG.info("event=volume-destroyed volume={} claim={}/{} deletedAt={}", id, project, name, deletedAt);
            return true;
        }
        if (health == null && !before.copies().isEmpty()) {
            withoutCatalog("the catalog has lost it; its copies stay on their nodes: statemesh status");
            return false;
        }
        String complaint = "";
        try {
            if (health != null) {
                keep(health.state(), placement);
            } else if (claim != null) {
                create(claim);
            }
        } catch (IOException | IllegalArgumentException | UncheckedIOException e) {
            complaint = String.valueOf(e.getMessage());
        }
        VolumeStatus status = health == null
                ? VolumeStatus.pending(name, complaint, source, deletedAt)
                : health.status(name, complaint, source, deletedAt, backup(health.state()));
        write(status);
        bind(state, status);
        return complaint.isEmpty();
    }

    private boolean isToGo(@Nullable VolumeHealth health) {
        boolean neverHeldData = health == null
                ? before.copies().isEmpty()
                : health.state().copies().inStep().isEmpty();
        boolean isDue = volume.getSpec().purge()
                || means.clock.instant().isAfter(Instant.parse(deletedAt).plus(VolumeNames.KEPT));
        return (isDue || neverHeldData)
                && (health == null || health.usedOn().isEmpty())
                && !means.objects.isSource(text -> text.startsWith(id + "#"));
    }

    private void create(PersistentVolumeClaim wanted) throws IOException, InterruptedException {
        int nodes = means.membership.nodes();
        if (nodes < 2) {
            throw new IOException(
                    "a volume needs two nodes, and this zone has one: add a node, or start a zone with statemesh up --nodes 3");
        }
        ClaimTerms terms = ClaimTerms.of(
                wanted, means.objects.classOf(wanted).orElseThrow(() -> new IOException("its StorageClass is gone")));
        long sizeBytes = terms.sizeBytes();
        String asked = wanted.getMetadata().getAnnotations().get(VolumeNames.SOURCE);
        if (asked != null) {
            Sources.Opened opened = means.sources.open(project, source.isEmpty() ? asked : source);
            opened.source().close();
            source = opened.exact();
            sizeBytes = Math.max(sizeBytes, ClaimTerms.rounded(opened.source().sizeBytes()));
            write(VolumeStatus.pending(name, "", source, "")); // before any of it is fetched
        }
        String check = new VolumeKey(means.sources.keyOrNew(id)).check();
        means.storage
                .catalog()
                .decide(new Command.Create(
                        id, sizeBytes, Math.min(terms.copies(), nodes), terms.fast(), check, asked != null));
    }

    private void keep(VolumeState state, CopyPlacement placement) throws IOException, InterruptedException {
        keepSnapshots(state);
        fill(state);
        long sizeBytes = claim == null ? 0 : ClaimTerms.sizeOf(claim);
        if (claim != null
                && sizeBytes < state.sizeBytes()
                && state.copies().placed().isEmpty()
                && !state.filling()
                && claim.getSpec().getVolumeName() == null) {
            // no node had room, so nothing can be on it: the next look makes it with the smaller size

            means.storage.catalog().decide(new Command.Remove(id));
        } else if (sizeBytes > state.sizeBytes()) {
            List<String> refusals = placement.refusalsToGrow(state, sizeBytes);
            if (!refusals.isEmpty()) {
                throw new IOException(VolumeStatus.cannotGrowTo(sizeBytes) + String.join("; ", refusals)
                        + ". Ask for less, or make room there");
            }
            means.storage.catalog().decide(new Command.Grow(id, sizeBytes));
        }
    }

    private void fill(VolumeState state) throws IOException, InterruptedException {
        FillServer fills = means.storage.fills();
        if (!state.filling()) {
            fills.withdraw(id);
            return;
        }
        if (!fills.offers(id)) {
            String key = means.sources.key(id);
            fills.offer(id, means.sources.open(project, source).source(), key);
        }
        if (!fills.failure(id).isEmpty()) {
            throw new IOException(fills.failure(id));
        }
    }

    private void keepSnapshots(VolumeState state) throws IOException, InterruptedException {
        List<String> wanted = volume.getSpec().snapshots();
        for (VolumeState.Snapshot each : state.snapshots().all()) {
            boolean isNeeded = Backups.isTool(each.name())
                    ? !means.backups.isIdle()
                    : wanted.contains(each.name()) || means.objects.isSource((id + "#" + each.name())::equals);
            if (!isNeeded) {
                means.storage.catalog().decide(new Command.RemoveSnapshot(id, each.id()));
            }
        }
        for (String each : wanted) {
            if (DnsNames.isLabel(each) && state.snapshots().named(each).isEmpty()) {
                means.storage.catalog().decide(new Command.AddSnapshot(id, each));
            }
        }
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
                        () -> means.sources.repository(project, wanted.url(), true),
                        backup -> means.objects.isSource(text -> text.endsWith("#" + backup))),
                before.backup());
    }

    private void bind(@Nullable VolumeState state, VolumeStatus status) {
        Binding binding = new Binding(means.objects);
        if (claim == null) {
            binding.release(id);
        } else if (state == null || state.copies().placed().isEmpty()) {
            binding.explain(claim, status.message());
        } else {
            binding.bind(claim, state);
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
