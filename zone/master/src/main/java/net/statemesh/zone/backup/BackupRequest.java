// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.backup;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.application.Application;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.database.Database;
import net.statemesh.api.database.DatabaseEngine;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.database.DatabaseStatus;
import net.statemesh.api.database.InheritedBackups;
import net.statemesh.api.volume.ZoneBackups;
import net.statemesh.machine.Json;

/**
 * The backups in the zone that one volume should have. Pure.
 *
 * @param bucket the name of their Bucket, and of the Secret with their passphrase
 * @param keep the number of daily backups, or 0 if they are turned off
 * @param labels of the Bucket and the Secret
 * @param annotations of the Secret
 */
record BackupRequest(
        HasMetadata owner,
        String claim,
        String bucket,
        int keep,
        Map<String, String> labels,
        Map<String, String> annotations) {
    /** The bucket of a Redis database is its archive, so it is listed, kept and deleted like that of PostgreSQL. */
    static Stream<BackupRequest> of(Database database) {
        DatabaseStatus.Backups status = database.state().backups();
        if (database.getSpec().engine() != DatabaseEngine.REDIS
                || status == null
                || !database.state().hasBeenReady()
                || database.isMarkedForDeletion()) {
            return Stream.empty();
        }
        DatabaseSpec.Backups settings = database.getSpec().backups();
        return Stream.of(new BackupRequest(
                database,
                DatabaseNames.server(database.name()),
                status.archive(),
                settings.enabled() ? settings.retentionDays() : 0,
                Map.of(
                        Labels.VOLUME_BACKUPS,
                        "true",
                        DatabaseNames.LABEL,
                        database.name(),
                        DatabaseNames.ARCHIVE_LABEL,
                        status.archive()),
                Map.of(InheritedBackups.ANNOTATION, Json.text(settings))));
    }

    /** A volume has no data before its application has been ready. */
    static Stream<BackupRequest> of(Application application) {
        if (!"true".equals(ObjectMetadata.labels(application).get(Labels.VOLUME_BACKUPS))
                || application.state().readyReplicas() == 0
                || application.isMarkedForDeletion()) {
            return Stream.empty();
        }
        return application.getSpec().volumes().stream()
                .map(volume -> volume.claim(application.getMetadata().getName()))
                .filter(claim -> !claim.equals(ObjectServerNames.NAME))
                .map(claim -> new BackupRequest(
                        application,
                        claim,
                        ZoneBackups.bucket(claim),
                        ZoneBackups.KEPT,
                        Map.of(Labels.VOLUME_BACKUPS, "true"),
                        Map.of()));
    }
}
