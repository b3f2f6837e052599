// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.restore;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.StoredCredentials;

/** The credentials with which one volume is restored from a folder. They never replace those that backups use. */
record RestoreCredentials(ProjectVolumes volumes, String name, String url) {
    /** Only reads. The zone's own folders have no other credentials than the stored ones. */
    BackupAccess choose(BackupSelection backup, boolean isRunning) {
        Optional<BackupAccess> known = (isRunning
                        ? StoredCredentials.ofRestores(volumes).find(key())
                        : Optional.<BackupAccess>empty())
                .or(this::stored);
        return known.filter(_ -> volumes.isZoneFolder(url))
                .orElseGet(() -> backup.access().apply(known));
    }

    /** Stores them for the restore, and removes those of completed restores, which remain if no client waited for the end. */
    void lend(BackupAccess access) {
        Set<String> finished = volumes.all().stream()
                .filter(volume -> !volume.isDeleted()
                        && !volume.text("/restore/completedAt").isEmpty())
                .flatMap(volume ->
                        volume.restoredFromUrl().map(from -> BackupAccess.restoreKeyOf(volume.name(), from)).stream())
                .collect(Collectors.toSet());
        boolean isStored = stored().equals(Optional.of(access));
        StoredCredentials restores = StoredCredentials.ofRestores(volumes);
        restores.removeIf(other -> other.equals(key()) ? isStored : finished.contains(other));
        if (!isStored) {
            restores.put(key(), access);
        }
    }

    /** Credentials that have opened the folder become its own if it has none. */
    void keepIfFirst(BackupAccess access) {
        if (stored().isEmpty()) {
            StoredCredentials.ofBackups(volumes).put(BackupAccess.keyOf(url), access);
        }
    }

    private Optional<BackupAccess> stored() {
        return StoredCredentials.ofBackups(volumes).find(BackupAccess.keyOf(url));
    }

    private String key() {
        return BackupAccess.restoreKeyOf(name, url);
    }
}
