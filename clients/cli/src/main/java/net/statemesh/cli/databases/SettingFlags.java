// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.databases;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.database.DatabaseEngine;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.application.DatabaseErrors;
import net.statemesh.cli.output.Ages;
import net.statemesh.cli.volumes.BucketOptions;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Mixin for public access and the backup settings. Omitted settings keep their values. */
final class SettingFlags {
    @Option(
            names = "--public",
            negatable = true,
            description = "Let clients outside the zone connect over TLS. A new database is private.")
    private @Nullable Boolean isPublic;

    @Option(names = "--backups", negatable = true, description = "Back up the database. A new database has backups.")
    private @Nullable Boolean backups;

    @Option(
            names = "--backup-to",
            paramLabel = "URL",
            description =
                    "Your own bucket for backups: s3://BUCKET/FOLDER or https://HOST/BUCKET/FOLDER. A new database uses a bucket of the zone.")
    private @Nullable String backupTo;

    @Option(
            names = "--retention-days",
            paramLabel = "N",
            description = "How many days back a restore can go. A new database has 7.")
    private @Nullable Integer retentionDays;

    @Option(
            names = "--backup-every",
            paramLabel = "TIME",
            converter = WaitOptions.Converter.class,
            description = "Time between backups, such as 6h. A new database has 1d.")
    private @Nullable Duration backupInterval;

    @Option(
            names = "--verify-every",
            paramLabel = "TIME",
            converter = WaitOptions.Converter.class,
            description = "Time between test restores. A new database has 7d.")
    private @Nullable Duration verifyInterval;

    @Mixin
    final BucketOptions bucketOptions = new BucketOptions();

    boolean isEmpty() {
        return isPublic == null && backups == null && !configuresBackups();
    }

    private boolean configuresBackups() {
        return backupTo != null || retentionDays != null || backupInterval != null || verifyInterval != null;
    }

    Optional<CustomerBucket> bucket(String database, Map<String, String> variables) {
        return Optional.ofNullable(backupTo)
                .map(url -> CustomerBucket.forBackups(database, url, bucketOptions, variables));
    }

    private static @Nullable Long count(String option, @Nullable Duration interval, ChronoUnit unit) {
        if (interval == null) {
            return null;
        }
        if (interval.isZero() || !interval.truncatedTo(unit).equals(interval)) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    option + " is " + Ages.of(interval) + ", but must be one or more whole "
                            + unit.name().toLowerCase(Locale.ROOT) + ", such as 6h.");
        }
        return interval.dividedBy(unit.getDuration());
    }

    void applyTo(ObjectNode spec, Optional<CustomerBucket> bucket) {
        if (isPublic != null) {
            spec.put("publicAccess", isPublic);
        }
        ObjectNode given = Json.object()
                .put("enabled", backups)
                .put("retentionDays", retentionDays)
                .put("intervalHours", count("--backup-every", backupInterval, ChronoUnit.HOURS))
                .put("verifyIntervalMinutes", count("--verify-every", verifyInterval, ChronoUnit.MINUTES))
                .removeNulls();
        bucket.ifPresent(own -> given.set("bucket", Json.tree(own.reference())));
        if (!given.isEmpty()) {
            spec.withObjectProperty("backups").setAll(given);
        }
        DatabaseSpec result = Json.standard().convertValue(spec, DatabaseSpec.class);
        if (configuresBackups() && !result.backups().enabled()) {
            throw new StateMeshException(
                    DatabaseErrors.INVALID,
                    "Backup settings apply only to a database whose backups are on.",
                    "use --backups");
        }
        if (result.engine() == DatabaseEngine.REDIS
                && (backupTo != null || backupInterval != null || verifyInterval != null)) {
            throw new StateMeshException(
                    DatabaseErrors.INVALID,
                    "--backup-to, --backup-every and --verify-every apply only to a PostgreSQL database. Redis is backed up and verified every day.",
                    "to use your own bucket, see statemesh volumes backup --help");
        }
    }
}
