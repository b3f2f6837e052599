// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongConsumer;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.storage.head.VolumeKey;
import net.statemesh.volumes.source.FillServer;
import net.statemesh.volumes.source.SnapshotSource;
import net.statemesh.volumes.source.Source;
import net.statemesh.volumes.source.Storage;

/** One backup of one volume, and the proof that it can be restored: into a trial volume, by the same way as a customer's restore. */
record BackupRun(Storage storage, Repository repository, String volume, String name) {
    /** Of the snapshot that it is made from; customers cannot give such a name. */
    static final String SNAPSHOT = ".backup";

    /** Trial volumes have ids that begin so. */
    static final String TRIAL = "trial-";

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final Duration LOOKS = Duration.ofMillis(250);

    /** Slower than so, a trial counts as stuck. */
    private static final Duration FOR_EACH_EXTENT = Duration.ofSeconds(1);

    /** @param written told how many bytes were sent, once the backup is whole */
    void run(String key, LongConsumer written) throws IOException, InterruptedException {
        removeSnapshot();
        try (SnapshotSource source = snapshot(volume, key, PATIENCE, () -> "")) {
            written.accept(repository.write(name, source, source::digest));
            prove(source);
        } finally {
            removeSnapshot();
        }
    }

    private void prove(Source original) throws IOException, InterruptedException {
        String trial = TRIAL + UUID.randomUUID();
        String key = VolumeKey.generate();
        FillServer fills = storage.fills();
        Source backup = repository.source(name, () -> {});
        Duration patience =
                PATIENCE.plus(FOR_EACH_EXTENT.multipliedBy(backup.extents().cardinality()));
        long placedByNanos = System.nanoTime() + PATIENCE.toNanos();
        fills.offer(trial, backup, key);
        try {
            storage.catalog()
                    .decide(new Command.Create(trial, backup.sizeBytes(), 2, false, new VolumeKey(key).check(), true));
            try (Source restored = snapshot(trial, key, patience, () -> {
                String failure = fills.failure(trial);
                if (!failure.isEmpty() && repository.mend(name, original)) {
                    fills.withdraw(trial);
                    fills.offer(trial, backup, key);
                    return "";
                }
                boolean hasNoRoom = System.nanoTime() - placedByNanos > 0
                        && storage.find(trial).orElseThrow().copies().placed().isEmpty();
                return hasNoRoom
                        ? "the backup is made, but the zone has no room for a trial volume to prove it"
                        : failure;
            })) {
                repository.compare(name, restored);
            }
        } finally {
            fills.withdraw(trial);
            storage.catalog().decide(new Command.Remove(trial));
        }
    }

    @FunctionalInterface
    private interface Obstacle {
        /** Empty while waiting makes sense. */
        String find() throws IOException, InterruptedException;
    }

    /** Of a volume that fills, it is taken when that has ended. */
    private SnapshotSource snapshot(String id, String key, Duration patience, Obstacle obstacle)
            throws IOException, InterruptedException {
        storage.catalog().decide(new Command.AddSnapshot(id, SNAPSHOT));
        long deadlineNanos = System.nanoTime() + patience.toNanos();
        while (true) {
            Optional<SnapshotSource> taken = storage.snapshot(id, SNAPSHOT, key);
            if (taken.isPresent()) {
                return taken.get();
            }
            String failure = System.nanoTime() - deadlineNanos > 0
                    ? id + " gave no snapshot in " + patience.toMinutes() + " minutes"
                    : obstacle.find();
            if (!failure.isEmpty()) {
                throw new IOException(failure);
            }
            Thread.sleep(LOOKS);
        }
    }

    private void removeSnapshot() throws IOException, InterruptedException {
        Optional<VolumeState.Snapshot> old =
                storage.find(volume).flatMap(state -> state.snapshots().named(SNAPSHOT));
        if (old.isPresent()) {
            storage.catalog()
                    .decide(new Command.RemoveSnapshot(volume, old.get().id()));
        }
    }
}
