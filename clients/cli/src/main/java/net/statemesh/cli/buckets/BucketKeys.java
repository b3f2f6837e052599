// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.buckets;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.Reason;
import net.statemesh.api.bucket.BucketKey;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.bucket.BucketSpec;
import net.statemesh.api.bucket.BucketStatus;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.dependents.Dependents;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.application.ProjectDependents;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.store.BucketErrors;
import net.statemesh.cli.store.BucketView;
import net.statemesh.cli.store.ProjectBuckets;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code buckets keys}. Without an option it lists the keys. Only {@code --show} prints a secret. */
final class BucketKeys extends BucketVerb {
    @Option(
            names = "--show",
            paramLabel = "KEY",
            description =
                    "Print the endpoint and the credentials of a key, as shell commands that set the AWS variables.")
    private @Nullable String shown;

    @Option(names = "--create", paramLabel = "KEY", description = "Create another key.")
    private @Nullable String created;

    @Option(
            names = "--permission",
            paramLabel = "PERMISSION",
            description = "Permission of the created key: read-only, read-write (default) or admin.")
    private @Nullable String permission;

    @Option(
            names = "--rotate",
            paramLabel = "KEY",
            description = "Replace the secret of a key, and keep its ID. The old secret stops working at once.")
    private @Nullable String rotated;

    @Option(names = "--revoke", paramLabel = "KEY", description = "Delete a key.")
    private @Nullable String revoked;

    @Option(names = "--force", description = "Rotate or revoke a leaked key even if that breaks a file system.")
    private boolean force;

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    BucketKeys(Session session) {
        super(session);
    }

    @Override
    int run(ProjectBuckets buckets, Console console) {
        if (Stream.of(shown, created, rotated, revoked).filter(Objects::nonNull).count() > 1
                || (permission != null && created == null)) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    "Give only one of --show, --create, --rotate and --revoke, and --permission only with --create.",
                    "statemesh buckets keys --help");
        }
        if (force && rotated == null && revoked == null) {
            throw new StateMeshException(
                    CliErrors.USAGE, "--force needs --rotate or --revoke.", "statemesh buckets keys --help");
        }
        if (shown != null) {
            new KeyVariables(session, buckets).print(buckets.find(name), shown, output.format());
        } else if (created != null) {
            create(buckets, console, created);
        } else if (rotated != null) {
            rotate(buckets, console, rotated);
        } else if (revoked != null) {
            revoke(buckets, console, revoked);
        } else {
            list(buckets.find(name), console);
        }
        return 0;
    }

    private void create(ProjectBuckets buckets, Console console, String key) {
        if (!key.matches(BucketKey.NAME_PATTERN)) {
            throw new StateMeshException(
                    BucketErrors.INVALID,
                    "--create is '" + key + "', but must have up to 32 characters from a-z, 0-9 and inner hyphens.");
        }
        BucketKey added = new BucketKey(key, permission(), nonce());
        change(buckets, bucket -> {
            List<BucketKey> keys = bucket.spec().keys();
            if (bucket.spec().key(key).isPresent() || keys.size() >= BucketSpec.MAX_KEYS) {
                throw new StateMeshException(
                        BucketErrors.CONFLICT,
                        "The bucket '" + name + "' already has "
                                + (bucket.spec().key(key).isPresent()
                                        ? "a key named '" + key + "'."
                                        : BucketSpec.MAX_KEYS + " keys, which is the limit."),
                        "statemesh buckets keys " + name);
            }
            return Stream.concat(keys.stream(), Stream.of(added));
        });
        console.done("created  " + BucketView.word(added.permission()) + " key " + key);
        console.progress("  Next: statemesh buckets keys " + name + " --show " + key);
    }

    private void rotate(ProjectBuckets buckets, Console console, String key) {
        ProjectBuckets.key(buckets.find(name), key);
        Optional<String> advice = prepare(buckets, key, true);
        change(buckets, bucket -> {
            BucketKey old = ProjectBuckets.key(bucket, key);
            return bucket.spec().keys().stream()
                    .map(each -> each.equals(old) ? new BucketKey(key, old.permission(), nonce()) : each);
        });
        console.done((wait.wanted() ? "rotated  key " : "rotating key ") + key);
        advice.ifPresent(console::progress);
        for (Dependent user : buckets.visibleDependents().ofSecret(BucketSecret.name(name, key))) {
            console.progress(
                    user.kind() == Dependent.Kind.APPLICATION
                            ? "  ! " + user.name() + " has the old credentials until you run: statemesh apps restart "
                                    + user.name()
                            : "  ! " + user + " has the old credentials until its pods are replaced.");
        }
    }

    private void revoke(ProjectBuckets buckets, Console console, String key) {
        BucketView before = buckets.find(name);
        // A key stays in the status while the zone postpones its revocation.
        if (before.status().keys().stream().noneMatch(each -> each.name().equals(key))) {
            ProjectBuckets.key(before, key);
        }
        Optional<String> advice = prepare(buckets, key, false);
        if (before.spec().key(key).isEmpty()) {
            buckets.requestRefresh(name);
        }
        change(
                buckets,
                bucket -> bucket.spec().keys().stream()
                        .filter(each -> !each.name().equals(key)));
        console.done((wait.wanted() ? "revoked  key " : "revoking key ") + key);
        advice.ifPresent(console::progress);
        for (Dependent user : buckets.visibleDependents().ofSecret(BucketSecret.name(name, key))) {
            console.progress(
                    user.kind() == Dependent.Kind.APPLICATION
                            ? "  ! " + user.name()
                                    + " uses this key, and cannot start replicas until you run: statemesh deploy "
                                    + user.name() + " --bucket " + name + ":KEY"
                            : "  ! " + user + " uses this key, and cannot start pods until it refers to another.");
        }
    }

    /**
     * Refuses a change that would break a file system. {@code --force} marks the key as leaked and permits the change,
     * except the rotation of a key that a file system has copied. Returns the advice for afterwards.
     */
    private Optional<String> prepare(ProjectBuckets buckets, String key, boolean isRotation) {
        Dependents dependents = ProjectDependents.read(buckets.api(), buckets.project());
        List<Dependent> broken = dependents.brokenByKeyChange(name, key, isRotation);
        boolean canForce = dependents.allowsForcedChange(name, key, isRotation);
        if (force && canForce) {
            buckets.markLeaked(name, key);
        }
        if (broken.isEmpty()) {
            return Optional.empty();
        }
        String fileSystem = broken.getFirst().name();
        boolean followsKey = name.equals(FileSystemNames.service(fileSystem));
        String replace = "create another key, give it to 'statemesh files update " + fileSystem
                + " --keys', restart the workloads that mount it";
        if (force && canForce) {
            String restart = (isRotation ? "" : "create the key again and ") + "restart the workloads that mount it";
            return Optional.of("  ! The file system '" + fileSystem + "' cannot reach its data until you "
                    + (followsKey ? restart : replace) + ". Affected: " + Dependent.summary(broken));
        }
        throw new StateMeshException(
                BucketErrors.IN_USE,
                "The file system '" + fileSystem + "' stores its data with the key '" + key
                        + "', and its writes would fail.",
                List.of(Dependent.summary(broken)),
                List.of(
                        followsKey
                                ? "stop the workloads that mount it, rotate the key, and start them again"
                                : replace + ", and revoke this key",
                        "if the key has leaked: statemesh buckets keys " + name
                                + (isRotation && canForce ? " --rotate " : " --revoke ") + key + " --force"));
    }

    private void change(ProjectBuckets buckets, Function<BucketView, Stream<BucketKey>> keys) {
        BucketView changed = buckets.change(
                name,
                (bucket, spec) -> spec.set("keys", Json.tree(keys.apply(bucket).toList())));
        BucketView bucket = inForce(buckets, changed, wait);
        if (wait.wanted() && bucket.hasReason(Reason.IN_USE, Reason.POLICY_KEY_MISSING)) {
            session.console().progress("  ! " + bucket.message());
        }
        print(bucket);
    }

    private void list(BucketView bucket, Console console) {
        List<Column<BucketStatus.Key>> columns = List.of(
                Column.of("KEY", BucketStatus.Key::name),
                Column.of("PERMISSION", key -> BucketView.word(key.permission())),
                Column.of("ACCESS KEY ID", BucketStatus.Key::accessKeyId),
                Column.of("SECRET", BucketStatus.Key::secret));
        new Listing<>(columns, BucketStatus.Key::name, Json::tree)
                .print(bucket.status().keys(), output.format(), console, "No keys are in force.");
    }

    private BucketKey.Permission permission() {
        return permission == null
                ? BucketKey.Permission.READ_WRITE
                : Stream.of(BucketKey.Permission.values())
                        .filter(each -> BucketView.word(each).equals(permission))
                        .findFirst()
                        .orElseThrow(() -> new StateMeshException(
                                BucketErrors.INVALID,
                                "--permission is '" + permission + "', but must be read-only, read-write or admin."));
    }

    /** A new key also gets a nonce, so that it cannot revive the credentials of a revoked key with the same name. */
    private static String nonce() {
        return UUID.randomUUID().toString();
    }
}
