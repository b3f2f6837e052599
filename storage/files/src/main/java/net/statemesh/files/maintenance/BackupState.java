// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.maintenance;

import net.statemesh.files.metadata.RecordKeys;
import net.statemesh.files.metadata.Records;
import net.statemesh.files.store.BackupName;

/**
 * What a database knows about its backups.
 *
 * @param owner random, and new after each rebuild
 * @param number the last backup
 * @param lastFull the last full backup; 0 if this database has not written one
 * @param changedBytes the size of the backups since then
 * @param parts the number of parts of the last full backup and of those since then
 */
record BackupState(long owner, long number, long lastFull, long fullBytes, long changedBytes, long parts) {
    private static final int MAX_CHAIN = 720;
    private static final long MIN_CHANGED_BYTES = 1 << 20;

    static BackupState of(Records records) {
        return records.find(RecordKeys.BACKUP_STATE, BackupState.class).orElseThrow();
    }

    static BackupState initial(long owner, long number) {
        return new BackupState(owner, number, 0, 0, 0, 0);
    }

    /** Chooses a full backup when the changes outweigh the last one, or a rebuild would read a long chain. */
    BackupName next() {
        boolean full = lastFull == 0
                || number - lastFull >= MAX_CHAIN
                || changedBytes > Math.max(fullBytes, MIN_CHANGED_BYTES);
        return new BackupName(number + 1, owner, full);
    }

    BackupState after(BackupName backup, long bytes, long newParts) {
        return backup.full()
                ? new BackupState(owner, backup.number(), backup.number(), bytes, 0, newParts)
                : new BackupState(owner, backup.number(), lastFull, fullBytes, changedBytes + bytes, parts + newParts);
    }
}
