// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.database;

import io.fabric8.kubernetes.api.model.Secret;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Reason;
import net.statemesh.api.SecretData;
import net.statemesh.api.application.Absent;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.bucket.BucketKey;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.api.bucket.ObjectServerNames;
import net.statemesh.api.database.Database;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.api.database.DatabaseSpec;
import net.statemesh.api.database.DatabaseStatus;
import net.statemesh.api.dependents.BucketFolder;
import net.statemesh.api.volume.BackupAccess;
import net.statemesh.databases.declaration.Declaration;
import net.statemesh.databases.declaration.Declaration.Repository;
import net.statemesh.machine.Json;
import net.statemesh.zone.plan.bucket.ServerBlueprint;
import org.jspecify.annotations.Nullable;

/** Finds the archive that a database writes, and the one from which it is restored. */
record Archives(DatabaseObservation seen) {
    /** The key with which other databases read an archive in a Bucket of the zone. */
    static final BucketKey RESTORE_KEY = new BucketKey("restore", BucketKey.Permission.READ_ONLY, "");

    /** The entry of an archive's Secret that lets a restore find it in a customer's bucket. */
    private static final String REPOSITORY = "repository.json";

    private static final Duration MAX_CLOCK_SKEW = Duration.ofSeconds(30);

    /** Whether the server was ever given an archive. */
    boolean wasInUse() {
        DatabaseStatus.Backups backups = seen.database().state().backups();
        return backups != null && backups.url() != null;
    }

    /** Generates a passphrase only for an archive that has never been written. */
    String passphrase(@Nullable Repository known, Supplier<String> random) throws Blocked {
        String stored = known == null ? passphraseIn(seen.archive()) : known.passphrase();
        if (!stored.isEmpty()) {
            return stored;
        }
        if (wasInUse()) {
            throw Blocked.failed(
                    Reason.SECRET_MISSING,
                    "The passphrase of the backups was deleted. Create the Secret " + seen.archive()
                            + " with the entry 'passphrase' again, or set spec.backups.enabled to false.");
        }
        DatabaseSpec.OwnBucket own = seen.spec().backups().bucket();
        String chosen = own == null ? "" : entry(required(own.secret()), DatabaseSecret.PASSPHRASE);
        return chosen.isEmpty() ? random.get() : chosen;
    }

    Repository target(String passphrase) throws Blocked {
        DatabaseSpec.OwnBucket own = seen.spec().backups().bucket();
        return own == null
                ? inZone(seen.archive(), BucketKey.DEFAULT, passphrase)
                : repository(own.url() + "/" + seen.archive(), own.region(), own.secret(), passphrase);
    }

    /** Returns the URL of {@link #target} for clients outside the zone. */
    Optional<String> url() {
        return Optional.ofNullable(seen.spec().backups().bucket())
                .map(DatabaseSpec.OwnBucket::url)
                .or(() -> seen.project()
                        .bucket(seen.archive())
                        .map(bucket -> bucket.state().url()))
                .map(bucket -> bucket + "/" + seen.archive());
    }

    /** Returns the entries of the archive's Secret. */
    Map<String, String> entries(Repository repository) {
        // An external cluster appends a suffix to the name of a Bucket.
        return repository.bucket().startsWith(seen.archive())
                ? Map.of(DatabaseSecret.PASSPHRASE, repository.passphrase())
                : Map.of(DatabaseSecret.PASSPHRASE, repository.passphrase(), REPOSITORY, Json.text(repository));
    }

    Declaration.Restore source(DatabaseSpec.Restore restore) throws Blocked {
        Instant created = Instant.parse(seen.database().getMetadata().getCreationTimestamp());
        Instant time = restore.time() == null
                ? null
                : OffsetDateTime.parse(restore.time()).toInstant();
        if (time != null && time.isAfter(seen.now().plus(MAX_CLOCK_SKEW))) {
            throw Blocked.failed(
                    Reason.INVALID, "spec.restore.time is '" + restore.time() + "', which is in the future.");
        }
        DatabaseSpec.OwnBucket own = restore.bucket();
        String name = Absent.or(restore.database(), "");
        Optional<Database> live = seen.project().databases().stream()
                .filter(other -> !other.name().equals(seen.name()))
                .filter(other -> other.name().equals(name) || other.archive().equals(name))
                .findFirst();
        if (time == null
                && live.filter(source -> source.state().phase() == DatabaseStatus.Phase.READY)
                        .isPresent()) {
            // The end of the archive may lack what the source had committed when the restore was requested.
            time = created.plusSeconds(1);
        }
        return new Declaration.Restore(
                own == null
                        ? stored(name, live)
                        : repository(own.url(), own.region(), own.secret(), passphraseIn(own.secret())),
                time == null ? null : time.toEpochMilli());
    }

    /** Of several deleted databases with this name, the newest is meant. */
    private Repository stored(String name, Optional<Database> live) throws Blocked {
        Optional<Secret> found = live.isPresent()
                ? seen.project().secret(live.get().archive())
                : seen.project().archives().stream()
                        .filter(secret -> name.equals(secret.getMetadata().getName())
                                || name.equals(ObjectMetadata.labels(secret).get(DatabaseNames.LABEL)))
                        .max(Comparator.comparing(secret -> secret.getMetadata().getCreationTimestamp()));
        Secret secret = found.orElseThrow(() -> Blocked.failed(
                Reason.RESTORE_FAILED, "The project has no backups of a database named '" + name + "'."));
        Optional<Repository> elsewhere = ServerSecret.parse(secret, REPOSITORY, Repository.class);
        if (elsewhere.isPresent()) {
            return elsewhere.get();
        }
        String archive = secret.getMetadata().getName();
        if (seen.project().bucket(archive).isEmpty()) {
            throw Blocked.failed(Reason.RESTORE_FAILED, "The bucket '" + archive + "' with the backups was deleted.");
        }
        return inZone(archive, RESTORE_KEY, entry(secret, DatabaseSecret.PASSPHRASE));
    }

    private Repository inZone(String archive, BucketKey key, String passphrase) throws Blocked {
        BucketStatus bucket = seen.project().bucket(archive).map(Bucket::state).orElse(BucketStatus.NEW);
        if (!bucket.wasProvisioned()) {
            String message = ("The bucket '" + archive + "' is not ready. " + Absent.or(bucket.message(), "")).strip();
            throw Blocked.waiting(Reason.BACKUP_PENDING, message);
        }
        return repository(
                bucket.endpoint() + "/" + bucket.bucketName() + "/" + archive,
                Absent.or(bucket.region(), DatabaseSpec.OwnBucket.DEFAULT_REGION),
                BucketSecret.name(archive, key.name()),
                passphrase);
    }

    /** The project's object server is addressed directly, because pods cannot reach the routers of every zone. */
    private Repository repository(String url, String region, String keys, String passphrase) throws Blocked {
        Secret secret = required(keys);
        Matcher parts = BackupAccess.URL.matcher(url);
        if (!parts.matches()) {
            throw Blocked.failed(Reason.INVALID, "'" + url + "' is not the URL of a folder in a bucket.");
        }
        boolean isDirect = seen.project()
                .dependents()
                .folder(url)
                .filter(BucketFolder::isInProject)
                .flatMap(folder -> seen.project().bucket(folder.bucket()))
                .filter(bucket -> bucket.state().backend() == BucketStatus.Backend.ZONE)
                .isPresent();
        String authorities = isDirect
                ? entry(required(ObjectServerNames.NAME), ServerBlueprint.AUTHORITY_KEY)
                : entry(secret, DatabaseSecret.CA_BUNDLE);
        try {
            return new Repository(
                    isDirect ? "https://" + ObjectServerNames.NAME + ":" + ObjectServerNames.PORT : parts.group(1),
                    region,
                    parts.group(3),
                    parts.group(4).replaceFirst("^/", ""),
                    entry(secret, DatabaseSecret.ACCESS_KEY),
                    entry(secret, DatabaseSecret.SECRET_KEY),
                    authorities.isEmpty() ? null : authorities + "\n",
                    passphrase);
        } catch (IllegalArgumentException e) {
            throw Blocked.failed(
                    Reason.INVALID, url + " cannot be used with the Secret " + keys + ". " + e.getMessage());
        }
    }

    private String passphraseIn(String secret) {
        return entry(seen.project().secret(secret).orElse(null), DatabaseSecret.PASSPHRASE);
    }

    private Secret required(String name) throws Blocked {
        return seen.project()
                .secret(name)
                .orElseThrow(() -> Blocked.failed(
                        Reason.SECRET_MISSING,
                        "The Secret " + name + ", which gives access to the backups, does not exist."));
    }

    /** An entry that was read from a file often ends with a line break. */
    private static String entry(@Nullable Secret secret, String key) {
        return SecretData.entry(secret, key).strip();
    }
}
