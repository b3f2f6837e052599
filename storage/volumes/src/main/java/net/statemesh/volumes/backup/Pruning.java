// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Deletes expired backups, and the extents that no other backup uses. A problem here never fails the backup: it becomes
 * a warning.
 */
final class Pruning {
    /** An access key that may not delete would otherwise be refused once for each object. */
    private static final int MAX_REFUSALS = 10;

    /** @param warning empty if there was no problem */
    record Result(List<String> deleted, String warning) {}

    private final BackupFolder folder;
    private final List<String> deleted = new ArrayList<>();
    private final List<String> damaged = new ArrayList<>();
    private final List<String> refusals = new CopyOnWriteArrayList<>();

    private Pruning(BackupFolder folder) {
        this.folder = folder;
    }

    /** @param all every backup in the folder, including those of other volumes */
    static Result run(BackupFolder folder, List<String> all, List<String> expired) {
        Pruning pruning = new Pruning(folder);
        try {
            pruning.prune(all, expired);
        } catch (IOException e) {
            pruning.refusals.addFirst(String.valueOf(e.getMessage()));
        }
        List<String> warnings = new ArrayList<>();
        if (!pruning.refusals.isEmpty()) {
            warnings.add("old backups were not deleted, because " + pruning.refusals.getFirst());
        }
        if (!pruning.damaged.isEmpty()) {
            warnings.add("the bucket has lost objects of " + pruning.damaged.size() + " earlier backup(s), up to "
                    + pruning.damaged.getLast() + ", which can only be restored in part");
        }
        return new Result(List.copyOf(pruning.deleted), String.join("; ", warnings));
    }

    /** Nothing is deleted unless the index of every backup that stays can be read. */
    private void prune(List<String> all, List<String> expired) throws IOException {
        Set<String> present = folder.listExtents();
        Set<String> unused = new HashSet<>(present);
        for (String name : all) {
            if (!expired.contains(name)) {
                spare(name, present, unused);
            }
        }
        for (String name : expired) {
            if (deleteBackup(name)) {
                deleted.add(name);
            } else if (refusals.size() < MAX_REFUSALS) {
                spare(name, present, unused);
            } else {
                return;
            }
        }
        Parallel.forEach(unused, object -> delete(BackupFolder.EXTENTS + object));
    }

    private void spare(String name, Set<String> present, Set<String> unused) throws IOException {
        BackupFolder.Index index = folder.index(name)
                .orElseThrow(() -> new IOException("the index of the backup " + name + " is missing or corrupt: delete "
                        + String.join(", ", BackupFolder.objectsOf(name)) + " from the folder"));
        index.extents().values().forEach(part -> unused.remove(part.object()));
        if (!index.extents().values().stream().allMatch(part -> present.contains(part.object()))) {
            damaged.add(name);
        }
    }

    private boolean deleteBackup(String name) {
        for (String object : BackupFolder.objectsOf(name)) {
            if (!delete(object)) {
                return false;
            }
        }
        return true;
    }

    private boolean delete(String object) {
        if (refusals.size() >= MAX_REFUSALS) {
            return false;
        }
        try {
            folder.bucket().delete(object);
            return true;
        } catch (IOException e) {
            refusals.add(String.valueOf(e.getMessage()));
            return false;
        }
    }
}
