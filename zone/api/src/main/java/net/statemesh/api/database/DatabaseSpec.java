// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.database;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.Quantity;
import net.statemesh.api.application.Absent;
import org.jspecify.annotations.Nullable;

/** The desired state of a database. {@code DatabaseValidation} checks what the annotations cannot express. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record DatabaseSpec(
        @Default("postgres") @JsonPropertyDescription("The server to run. It cannot be changed.")
        DatabaseEngine engine,

        @JsonPropertyDescription("Size of the volume. It can grow, and defaults to 2Gi.")
        Quantity size,

        @JsonPropertyDescription("CPU that is reserved for the server. Defaults to 100m. A change restarts the server.")
        Quantity cpu,

        @JsonPropertyDescription("Memory of the server. Defaults to 512Mi. A change restarts the server.")
        Quantity memory,

        @JsonPropertyDescription("If true, clients outside the zone can connect over TLS.")
        Boolean publicAccess,

        @JsonPropertyDescription("Backups of the database. Redis uses only enabled and retentionDays.")
        Backups backups,

        @JsonPropertyDescription("Fills a new PostgreSQL database from backups. It is read only at creation.") @Nullable
        Restore restore,

        @Size(max = 63) @JsonPropertyDescription("An arbitrary string. Changing it starts a backup.")
        String backupNonce,

        @Size(max = 63) @JsonPropertyDescription("An arbitrary string. Changing it starts a test restore.")
        String verifyNonce,

        @Size(max = 63)
        @JsonPropertyDescription(
                "An arbitrary string. Changing it issues a new password, restarts the applications that use the database, and then revokes the old one.")
        String passwordNonce,

        @Size(max = 63)
        @JsonPropertyDescription(
                "An arbitrary string. Changing it restarts the server with the zone's current version of the engine.")
        String upgradeNonce,

        @JsonPropertyDescription(
                "If true, deleting the Database also deletes its passphrase and its backups in the zone, which are erased with its data 7 days later.")
        Boolean deleteBackups,

        @Min(10)
        @Max(99)
        @JsonPropertyDescription(
                "The major version of PostgreSQL. Raising it upgrades the data. By default, a new database gets the newest one, and keeps it.")
        @Nullable
        Integer majorVersion,

        @Min(0)
        @Max(2_592_000)
        @JsonPropertyDescription(
                "The least time for which a rotation keeps the old password valid, for clients outside the zone.")
        Integer keepOldPasswordSeconds,

        @JsonPropertyDescription(
                "If true, a new database uses the existing volume db-NAME, which must hold a database.")
        Boolean adoptVolume) {
    public static final String DEFAULT_SIZE = "2Gi";
    public static final String DEFAULT_CPU = "100m";
    public static final String DEFAULT_MEMORY = "512Mi";

    public DatabaseSpec {
        engine = Absent.or(engine, DatabaseEngine.POSTGRES);
        size = Absent.or(size, new Quantity(DEFAULT_SIZE));
        cpu = Absent.or(cpu, new Quantity(DEFAULT_CPU));
        memory = Absent.or(memory, new Quantity(DEFAULT_MEMORY));
        publicAccess = Absent.or(publicAccess, false);
        backups = Absent.or(backups, Backups.DEFAULT);
        backupNonce = Absent.or(backupNonce, "");
        verifyNonce = Absent.or(verifyNonce, "");
        passwordNonce = Absent.or(passwordNonce, "");
        upgradeNonce = Absent.or(upgradeNonce, "");
        deleteBackups = Absent.or(deleteBackups, false);
        keepOldPasswordSeconds = Absent.or(keepOldPasswordSeconds, 0);
        adoptVolume = Absent.or(adoptVolume, false);
    }

    /** Returns a spec with the defaults. */
    public static DatabaseSpec of(DatabaseEngine engine) {
        return new DatabaseSpec(
                engine,
                new Quantity(DEFAULT_SIZE),
                new Quantity(DEFAULT_CPU),
                new Quantity(DEFAULT_MEMORY),
                false,
                Backups.DEFAULT,
                null,
                "",
                "",
                "",
                "",
                false,
                null,
                0,
                false);
    }

    /** Whether the database writes backups and WAL to a bucket. */
    public boolean archives() {
        return engine == DatabaseEngine.POSTGRES && backups.enabled();
    }

    /** Where and how often a database is backed up. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Backups(
            @JsonPropertyDescription("If false, nothing is backed up or archived. Defaults to true.")
            Boolean enabled,

            @JsonPropertyDescription(
                    "Your own bucket, in which the database creates a folder. By default, a Bucket of the zone is used.")
            @Nullable
            OwnBucket bucket,

            @Min(1) @Max(365) @JsonPropertyDescription("How many days back a restore can go. Defaults to 7.")
            Integer retentionDays,

            @Min(1) @Max(720) @JsonPropertyDescription("Hours between backups. Defaults to 24.")
            Integer intervalHours,

            @Min(1) @Max(525_600) @JsonPropertyDescription("Minutes between test restores. Defaults to one week.")
            Integer verifyIntervalMinutes) {
        private static final int RETENTION_DAYS = 7;
        private static final int INTERVAL_HOURS = 24;
        private static final int VERIFY_INTERVAL_MINUTES = 7 * 24 * 60;

        public static final Backups DEFAULT =
                new Backups(true, null, RETENTION_DAYS, INTERVAL_HOURS, VERIFY_INTERVAL_MINUTES);

        public Backups {
            enabled = Absent.or(enabled, true);
            retentionDays = Absent.or(retentionDays, RETENTION_DAYS);
            intervalHours = Absent.or(intervalHours, INTERVAL_HOURS);
            verifyIntervalMinutes = Absent.or(verifyIntervalMinutes, VERIFY_INTERVAL_MINUTES);
        }
    }

    /** A folder in a customer's S3 bucket. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record OwnBucket(
            @Required @Size(max = 1024) @JsonPropertyDescription("https://HOST/BUCKET or https://HOST/BUCKET/FOLDER.")
            String url,

            @Size(max = 64) @JsonPropertyDescription("Region of the bucket. Defaults to us-east-1.")
            String region,

            @Required
            @Size(max = 253)
            @JsonPropertyDescription(
                    "A Secret with AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY and optionally ca.crt. A restore also needs passphrase, which backups otherwise generate.")
            String secret) {
        public static final String DEFAULT_REGION = "us-east-1";

        public OwnBucket {
            region = Absent.or(region, DEFAULT_REGION);
        }
    }

    /** The backups from which a new database is filled. Exactly one of {@code database} and {@code bucket} is set. */
    @JsonInclude(JsonInclude.Include.NON_EMPTY)
    @JsonIgnoreProperties(ignoreUnknown = true)
    public record Restore(
            @Size(max = 63)
            @JsonPropertyDescription(
                    "A database of the project, which may have been deleted, or the name of its archive.")
            @Nullable
            String database,

            @JsonPropertyDescription("The folder of an archive, as status.backups.url of its database shows it.")
            @Nullable
            OwnBucket bucket,

            @Size(max = 40)
            @JsonPropertyDescription("The time to restore, in RFC 3339 format. Defaults to the end of the archive.")
            @Nullable
            String time) {}
}
