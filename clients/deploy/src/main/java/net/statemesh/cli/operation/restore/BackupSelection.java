// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.restore;

import java.util.Optional;
import java.util.function.Function;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.api.volume.ZoneBackups;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.VolumeErrors;
import net.statemesh.cli.store.VolumeView;

/**
 * A backup of a volume.
 *
 * @param url its folder
 * @param at the beginning of its name, or nothing for the newest. A time in UTC may have its usual separators.
 * @param original the volume that was backed up, if the folder has backups of several
 * @param access completes the folder's stored credentials, and throws if a value is missing
 */
public record BackupSelection(
        String url, String at, String original, Function<Optional<BackupAccess>, BackupAccess> access) {
    private static final int MAX_URL_LENGTH = 1024;

    public BackupSelection {
        if (url.length() > MAX_URL_LENGTH || !BackupAccess.URL.matcher(url).matches()) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "The backup folder must be https://HOST/BUCKET/FOLDER, with names of letters, digits, '.', '_' and '-'.");
        }
        at = nameAt(at.strip());
    }

    /** Uses only the credentials that the project has. */
    public static BackupSelection stored(String url, String at) {
        return new BackupSelection(
                url,
                at,
                "",
                stored -> stored.orElseThrow(() -> new StateMeshException(
                        VolumeErrors.REFUSED,
                        "The project has no credentials for " + url + ".",
                        "restore from that folder with its access key and passphrase")));
    }

    /** Selects the backups of a volume of the project. Those in the zone outlast the volume. */
    public static BackupSelection ofVolume(ProjectVolumes volumes, String name, String at) {
        String url = volumes.all().stream()
                .filter(volume ->
                        volume.name().equals(name) && !volume.backupUrl().isEmpty())
                .map(VolumeView::backupUrl)
                .findFirst()
                .or(() -> Optional.ofNullable(volumes.zoneBackupFolders().get(ZoneBackups.bucket(name))))
                .orElseThrow(() -> new StateMeshException(
                        VolumeErrors.UNKNOWN,
                        "Project '" + volumes.project() + "' has no backups of a volume '" + name + "'.",
                        "give the URL of a backup folder, such as s3://BUCKET/FOLDER",
                        "statemesh volumes list"));
        return stored(url, at);
    }

    /** See {@link VolumeNames#SOURCE}. */
    String source() {
        return url + "#" + at;
    }

    private static String nameAt(String typed) {
        String name = typed.matches("\\d{4}-\\d\\d.*")
                ? typed.replaceFirst(" UTC$", "").replace(' ', 'T').replaceAll("[-:]", "")
                : typed;
        if (!name.matches("\\d{0,8}|\\d{8}T(\\d{0,6}|\\d{6}Z(-[a-z0-9-]*)?)")) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "The backup is '" + typed
                            + "', but must be a day or a time in UTC, such as 2026-12-24 or 2026-12-24 03:15:00, or the name of a backup.");
        }
        return name;
    }
}
