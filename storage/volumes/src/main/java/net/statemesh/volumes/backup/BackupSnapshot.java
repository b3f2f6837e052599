// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import net.statemesh.block.catalog.Command;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.volumes.source.SnapshotSource;
import net.statemesh.volumes.source.Storage;

/** The temporary snapshot that a backup reads. */
record BackupSnapshot(Storage storage, String volume) {
    /** Customers cannot give a snapshot this name. */
    static final String NAME = ".backup";

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

    /** Replaces the snapshot that an interrupted backup may have left. */
    SnapshotSource take(String key) throws IOException, InterruptedException {
        remove();
        storage.catalog().decide(new Command.AddSnapshot(volume, NAME));
        long deadlineNanos = System.nanoTime() + TIMEOUT.toNanos();
        while (System.nanoTime() - deadlineNanos < 0) {
            Optional<SnapshotSource> taken = storage.snapshot(volume, NAME, key);
            if (taken.isPresent()) {
                return taken.get();
            }
            Thread.sleep(POLL_INTERVAL);
        }
        throw new IOException("no snapshot of the volume could be taken within " + TIMEOUT.toMinutes() + " minutes");
    }

    void remove() throws IOException, InterruptedException {
        Optional<VolumeState.Snapshot> old =
                storage.find(volume).flatMap(state -> state.snapshots().named(NAME));
        if (old.isPresent()) {
            storage.catalog()
                    .decide(new Command.RemoveSnapshot(volume, old.get().id()));
        }
    }
}
