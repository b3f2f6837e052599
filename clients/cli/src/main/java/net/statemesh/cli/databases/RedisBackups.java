// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import java.util.Optional;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.DatabaseErrors;
import net.statemesh.cli.operation.restore.Waiting;
import net.statemesh.cli.output.Facts;
import net.statemesh.cli.store.ProjectDatabases;
import net.statemesh.cli.store.ProjectVolumes;
import net.statemesh.cli.store.VolumeView;

/** The backups of a Redis database, which are those of its volume. */
final class RedisBackups {
    private RedisBackups() {}

    /** Empty unless the volume has daily backups. */
    static Optional<VolumeView> volumeOf(ProjectDatabases databases, String name) {
        return databases.volumes().all().stream()
                .filter(volume -> !volume.isDeleted()
                        && volume.name().equals(DatabaseNames.server(name))
                        && !volume.backupUrl().isEmpty())
                .findFirst();
    }

    static void describe(Facts facts, Optional<VolumeView> backedUp) {
        facts.say(
                "Backups",
                backedUp.map(volume -> "every 24 h, " + volume.backupsKept() + " kept")
                        .orElse("none"));
        backedUp.ifPresent(volume -> {
            facts.say("Archive", volume.backupUrl());
            facts.say("Verified", volume.provenAt().isEmpty() ? "not yet" : volume.provenAt());
            if (!volume.text("/backup/failure").isEmpty()) {
                facts.say("Failure", volume.text("/backup/failure"));
            }
        });
    }

    /** Starts a backup, which is also verified, and throws if the command sees it fail. */
    static void backUp(ProjectVolumes volumes, VolumeView volume, Waiting waiting) {
        String nonce = volumes.scheduleBackups(volume.name(), volume.backupUrl(), null);
        if (!waiting.isWanted()) {
            return;
        }
        String failure = volumes.await(
                        volume.claim(),
                        waiting.timeout(),
                        "backed up",
                        each -> each.text("/backup/nonce").equals(nonce))
                .text("/backup/failure");
        if (!failure.isEmpty()) {
            throw new StateMeshException(
                    DatabaseErrors.FAILED,
                    "The backup failed: " + failure + ".",
                    "statemesh volumes info " + volume.name());
        }
    }
}
