// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.catalog;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.statemesh.block.catalog.VolumeState.Copies;
import net.statemesh.block.catalog.VolumeState.Snapshot;
import net.statemesh.block.catalog.VolumeState.Snapshots;
import net.statemesh.block.catalog.VolumeState.Term;
import net.statemesh.block.store.CopyStore;
import org.jspecify.annotations.Nullable;

/**
 * The deterministic state machine that holds the metadata of all volumes. Ratis replicates it. It is not thread-safe
 * and trusts its commands: the voter checks their sender, and the controller the sizes.
 */
public final class Catalog {
    private final Map<String, VolumeState> volumes = new TreeMap<>();

    public Catalog(List<VolumeState> known) {
        known.forEach(volume -> volumes.put(volume.id(), volume));
    }

    public List<VolumeState> volumes() {
        return List.copyOf(volumes.values());
    }

    public Optional<VolumeState> find(String id) {
        return Optional.ofNullable(volumes.get(id));
    }

    /** Returns the volume's new state, or empty if it does not exist. The time is only recorded, and must not be 0. */
    public Optional<VolumeState> apply(Command command, long atMillis) {
        if (command instanceof Command.Create create) {
            volumes.putIfAbsent(create.volume(), created(create, atMillis));
        } else if (command instanceof Command.Recover(String volume, VolumeState state)) {
            volumes.putIfAbsent(volume, state);
        }
        return Optional.ofNullable(
                volumes.computeIfPresent(command.volume(), (_, old) -> changed(old, command, atMillis)));
    }

    private static VolumeState created(Command.Create create, long atMillis) {
        return new VolumeState(
                create.volume(),
                1,
                create.sizeBytes(),
                create.keyCheck(),
                create.filling(),
                atMillis,
                new Term(0, "", 0, 0, 0),
                new Copies(create.copies(), create.fast(), List.of(), List.of(), Map.of()),
                new Snapshots(0, List.of()),
                create.sealedKey());
    }

    private static @Nullable VolumeState changed(VolumeState old, Command command, long atMillis) {
        return switch (command) {
            case Command.Create _, Command.Recover _ -> old;
            case Command.Remove _ -> null;
            case Command.Grow grow ->
                old.with(Math.max(old.sizeBytes(), grow.sizeBytes()), old.filling(), old.scrubbedAtMillis());
            case Command.AddSnapshot add -> old.with(old.term(), old.copies(), added(old.snapshots(), add.name()));
            case Command.RemoveSnapshot remove ->
                old.with(old.term(), old.copies(), removed(old.snapshots(), remove.id()));
            case Command.Place place -> placed(old, place);
            case Command.Acquire acquire -> acquired(old, acquire);
            case Command.Update update -> updated(old, update, atMillis);
        };
    }

    private static Snapshots added(Snapshots old, String name) {
        if (old.named(name).isPresent() || old.all().size() == CopyStore.MAX_SNAPSHOTS) {
            return old;
        }
        int id = old.lastId() + 1;
        return new Snapshots(
                id,
                Stream.concat(old.all().stream(), Stream.of(new Snapshot(id, name, 0, 0)))
                        .toList());
    }

    private static Snapshots removed(Snapshots old, int id) {
        return new Snapshots(
                old.lastId(), old.all().stream().filter(each -> each.id() != id).toList());
    }

    /** Ignores a placement that omits an in-sync replica: only the primary may shrink the in-sync set. */
    private static VolumeState placed(VolumeState old, Command.Place place) {
        Copies copies = old.copies();
        if (place.revision() != old.revision()
                || !place.placed().containsAll(copies.inStep().keySet())) {
            return old;
        }
        return old.with(
                old.term(),
                new Copies(
                        copies.wanted(),
                        copies.fast(),
                        place.placed(),
                        place.leaving(),
                        copies.inStep(),
                        place.unvouched()),
                old.snapshots());
    }

    private static VolumeState acquired(VolumeState old, Command.Acquire acquire) {
        if (acquire.epoch() != old.term().epoch()) {
            return old;
        }
        long attachment = acquire.attachment() == 0 ? old.term().attachment() : acquire.attachment();
        return old.with(
                new Term(acquire.epoch() + 1, acquire.node(), acquire.token(), attachment, 0),
                old.copies(),
                old.snapshots());
    }

    private static VolumeState updated(VolumeState old, Command.Update update, long atMillis) {
        Term term = old.term();
        if (update.epoch() != term.epoch() || update.change() <= term.change()) {
            return old;
        }
        Copies copies = old.copies();
        Map<String, Long> inStep = new TreeMap<>(update.inStep());
        inStep.keySet().retainAll(copies.placed());
        List<Snapshot> snapshots = old.snapshots().all().stream()
                .map(each -> !each.wasTaken() && update.cut().contains(each.id())
                        ? new Snapshot(each.id(), each.name(), atMillis, old.sizeBytes())
                        : each)
                .toList();
        return old.with(
                        new Term(term.epoch(), term.head(), term.token(), term.attachment(), update.change()),
                        inStep.isEmpty()
                                ? copies
                                : new Copies(
                                        copies.wanted(),
                                        copies.fast(),
                                        copies.placed(),
                                        copies.leaving(),
                                        inStep,
                                        copies.unvouched()),
                        new Snapshots(old.snapshots().lastId(), snapshots))
                .with(
                        old.sizeBytes(),
                        old.filling() && !update.filled(),
                        update.scrubbed() ? atMillis : old.scrubbedAtMillis());
    }
}
