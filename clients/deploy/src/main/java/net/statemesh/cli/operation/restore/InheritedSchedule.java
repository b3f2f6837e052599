// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.restore;

import java.util.Optional;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.cli.application.Words;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.StoredCredentials;
import net.statemesh.cli.store.VolumeView;

/**
 * The daily backups that a restored volume takes over.
 *
 * @param source the folder whose stored credentials apply
 * @param url the folder of the new volume
 */
record InheritedSchedule(String source, String url, int keep) {
    private static final String SUBFOLDER = "/restored/";

    /** The new volume gets a folder of its own below the original's, for which a key that is limited to that one is valid too. */
    static Optional<InheritedSchedule> beside(VolumeView original, String name) {
        return inPlaceOf(original)
                .map(same -> new InheritedSchedule(
                        same.source,
                        same.url.replaceFirst(SUBFOLDER + "[a-z0-9-]+$", "") + SUBFOLDER + name,
                        same.keep));
    }

    /** The caller must end the schedule of the original. */
    static Optional<InheritedSchedule> inPlaceOf(VolumeView original) {
        return Optional.of(original.backupUrl())
                .filter(url -> !url.isEmpty())
                .map(url -> new InheritedSchedule(url, url, original.backupsKept()));
    }

    String sentence(String name) {
        return "The volume '" + name + "' is backed up every day to " + url + ", which keeps "
                + Words.count(keep, "backup") + ".";
    }

    /** The zone must have created the volume. */
    void applyTo(ProjectVolumes volumes, String name) {
        StoredCredentials credentials = StoredCredentials.ofBackups(volumes);
        credentials
                .find(BackupAccess.keyOf(source))
                .ifPresent(access -> credentials.put(BackupAccess.keyOf(url), access));
        volumes.scheduleBackups(name, url, keep);
    }
}
