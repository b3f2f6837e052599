// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import static net.statemesh.launcher.backup.AccessObjects.name;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.bucket.BucketKey;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.bucket.BucketSpec;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.dependents.Dependents;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.machine.Json;

/**
 * Decides the bucket keys and database passwords of one restored project. Each gets the value that it has in the newer
 * store, or else a new one. The master puts in force what the Secrets say, so no server sees the old value again. Pure.
 */
final class CredentialReview {
    private final String project;
    private final AccessObjects backup;
    private final Optional<AccessObjects> newer;
    private final Supplier<String> random;
    private final CredentialChanges changes = new CredentialChanges();
    private final Map<String, JsonNode> newerData = new HashMap<>();
    private final List<String> renewed = new ArrayList<>();
    private final List<ObjectNode> secrets = new ArrayList<>();

    /** @param random returns 40 letters and digits */
    CredentialReview(String project, AccessObjects backup, Optional<AccessObjects> newer, Supplier<String> random) {
        this.project = project;
        this.backup = backup;
        this.newer = newer;
        this.random = random;
        for (ObjectNode bucket : backup.inProject(AccessKind.BUCKET, project)) {
            keys(bucket).forEach(key -> reviewKey(bucket, key));
        }
        backup.inProject(AccessKind.DATABASE, project).forEach(this::reviewDatabase);
        for (ObjectNode secret : backup.inProject(AccessKind.SECRET, project)) {
            ObjectNode next = secret.deepCopy();
            Optional.ofNullable(newerData.get(name(secret))).ifPresent(data -> next.set("data", data.deepCopy()));
            changes.applyTo(next);
            if (!next.equals(secret) && !secret.path("immutable").asBoolean()) {
                secrets.add(next);
            }
        }
    }

    /** The Secrets that have changed. */
    List<ObjectNode> secrets() {
        return secrets;
    }

    /** The names of the Secrets whose credentials no client outside the zone has yet. */
    List<String> renewed() {
        return renewed;
    }

    /** The pods that may still run with an old value, and that their controllers will replace. */
    Stream<ObjectNode> stalePods() {
        Dependents dependents = new Dependents(kind -> switch (kind) {
            case POD -> List.copyOf(backup.inProject(AccessKind.POD, project));
            case PERSISTENT_VOLUME_CLAIM -> List.copyOf(backup.inProject(AccessKind.CLAIM, project));
            default -> List.of();
        });
        Set<String> changed = secrets.stream().map(AccessObjects::name).collect(Collectors.toSet());
        // A database's server gets its logins from the master.
        backup.inProject(AccessKind.DATABASE, project)
                .forEach(database -> changed.remove(DatabaseNames.serverSecret(name(database))));
        Stream<List<Dependent>> mounting = backup.inProject(AccessKind.FILE_SYSTEM, project).stream()
                .map(AccessObjects::name)
                .filter(fileSystem -> changed.contains(FileSystemNames.mountSecret(fileSystem)))
                .map(dependents::ofFileSystem);
        Set<String> users = Stream.concat(changed.stream().map(dependents::ofSecret), mounting)
                .flatMap(List::stream)
                .map(Dependent::name)
                .collect(Collectors.toSet());
        return backup.inProject(AccessKind.POD, project).stream()
                .filter(pod -> users.contains(name(pod))
                        && !pod.at("/metadata/ownerReferences").isEmpty());
    }

    /** An external cluster issues its own keys, and does not take back one that has ended. */
    private void reviewKey(ObjectNode bucket, BucketKey key) {
        String name = BucketSecret.name(name(bucket), key.name());
        JsonNode before = secret(backup, name);
        Optional<JsonNode> later = newer.flatMap(store -> store.same(AccessKind.BUCKET, bucket)
                .flatMap(found -> keys(found).stream()
                        .filter(other -> other.name().equals(key.name())
                                && other.permission().compareTo(key.permission()) >= 0)
                        .findAny())
                .flatMap(other -> Optional.of(secret(store, name)).filter(secret -> isIssuedFor(secret, other))));
        if (later.isPresent()) {
            for (String entry : List.of(BucketSecret.ACCESS_KEY_ID, BucketSecret.SECRET_ACCESS_KEY)) {
                changes.add(CredentialChanges.entry(before, entry), CredentialChanges.entry(later.get(), entry));
            }
        } else if (!bucket.at("/status/backend").asText().equals("External")) {
            renew(name, Stream.of(CredentialChanges.entry(before, BucketSecret.SECRET_ACCESS_KEY)));
        }
    }

    /** It is false while a rotation is pending. */
    private static boolean isIssuedFor(JsonNode secret, BucketKey key) {
        return secret.has("data")
                && key.nonce()
                        .equals(secret.at("/metadata/annotations")
                                .path(BucketSecret.NONCE)
                                .asText());
    }

    private void reviewDatabase(ObjectNode database) {
        String connection = DatabaseSecret.name(name(database));
        String server = DatabaseNames.serverSecret(name(database));
        List<String> both = List.of(connection, server);
        Optional<AccessObjects> knowing =
                newer.filter(store -> store.same(AccessKind.DATABASE, database).isPresent()
                        && both.stream().allMatch(name -> secret(store, name).has("data")));
        if (knowing.isPresent()) {
            both.forEach(name -> newerData.put(name, secret(knowing.get(), name).path("data")));
        } else {
            JsonNode state = Json.treeOrMissing(CredentialChanges.entry(secret(backup, server), DatabaseSecret.STATE));
            renew(
                    connection,
                    Stream.concat(
                            state.path("logins").findValuesAsText("password").stream(),
                            Stream.of(CredentialChanges.entry(secret(backup, connection), DatabaseSecret.PASSWORD))));
        }
    }

    private void renew(String secret, Stream<String> values) {
        List<String> issued = values.filter(value -> !value.isEmpty()).toList();
        issued.forEach(value -> changes.add(value, random.get()));
        if (!issued.isEmpty()) {
            renewed.add(secret);
        }
    }

    private JsonNode secret(AccessObjects store, String name) {
        return store.named(AccessKind.SECRET, project, name)
                .map(JsonNode.class::cast)
                .orElse(MissingNode.getInstance());
    }

    /** Includes the keys that only the status lists, such as a managed bucket's reader. */
    private static List<BucketKey> keys(JsonNode bucket) {
        JsonNode spec = bucket.has("spec") ? bucket.path("spec") : Json.object();
        List<BucketKey> keys = new ArrayList<>(
                Json.tolerant().convertValue(spec, BucketSpec.class).keys());
        for (JsonNode issued : bucket.at("/status/keys")) {
            BucketKey key = Json.tolerant().convertValue(issued, BucketKey.class);
            if (keys.stream().noneMatch(other -> other.name().equals(key.name()))) {
                keys.add(key);
            }
        }
        return keys;
    }
}
