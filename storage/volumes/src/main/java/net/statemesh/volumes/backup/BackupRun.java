// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntToLongFunction;
import net.statemesh.api.volume.RestoreStatus;
import net.statemesh.api.volume.VolumeStatus.BackupProgress;
import net.statemesh.volumes.source.Source;

/** One backup of one volume: it writes and verifies the backup, then applies the retention count. */
record BackupRun(BackupFolder folder, Backups.Order order, Consumer<BackupProgress> progress) {
    /** @param names the remaining backups of the volume and its predecessors, oldest first */
    record Result(String name, long sentBytes, List<String> names, String warning) {}

    Result run(Source snapshot, IntToLongFunction digests, Instant time) throws IOException {
        BackupHistory before = folder.history();
        String name = before.freeName(order.volume(), time);
        List<String> predecessors = predecessors(before);
        VerificationMark mark = new VerificationMark(
                before.nextSequence(),
                order.details().name(),
                order.details().storageClass(),
                order.wanted().keep(),
                predecessors);
        long sentBytes =
                new BackupWriter(folder, snapshot, digests, progress).write(name, before.best(order.volume()), mark);

        progress.accept(new BackupProgress("pruning", 0, 0));
        List<String> series = new ArrayList<>(predecessors);
        series.add(order.volume());
        List<String> names = new ArrayList<>(before.namesOf(series));
        names.add(name);
        Pruning.Result pruned = prune(before, name, series);
        names.removeAll(pruned.deleted());
        return new Result(name, sentBytes, names.stream().sorted().toList(), pruned.warning());
    }

    private Pruning.Result prune(BackupHistory before, String name, List<String> series) {
        try {
            BackupHistory after = folder.history();
            // A backup that the listing omits would lose its extents.
            if (!after.names().contains(name) || !after.names().containsAll(before.names())) {
                throw new IOException("the bucket's listing omits backups that should be there");
            }
            List<String> expired = after.expired(series, order.wanted().keep()).stream()
                    .filter(other -> !other.equals(name))
                    .filter(order.isRestoredFrom().negate())
                    .toList();
            return Pruning.run(folder, after.names(), expired);
        } catch (IOException e) {
            return new Pruning.Result(List.of(), "old backups were not deleted, because " + e.getMessage());
        }
    }

    /** A volume that was restored with gaps does not replace the backups that may still hold the missing data. */
    private List<String> predecessors(BackupHistory history) {
        RestoreStatus restore = order.details().restore();
        String prefix = order.wanted().url() + "#";
        if (restore == null || restore.missingBytes() > 0 || !restore.source().startsWith(prefix)) {
            return List.of();
        }
        return history.predecessors(
                order.volume(),
                restore.source().substring(prefix.length()),
                Instant.parse(restore.startedAt()),
                order.details().volumeExists());
    }
}
