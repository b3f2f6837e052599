// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.dependents;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.api.bucket.BucketKey;
import net.statemesh.api.bucket.BucketSecret;
import net.statemesh.api.database.DatabaseNames;
import net.statemesh.api.database.DatabaseSecret;
import net.statemesh.api.dependents.Dependent.Kind;
import net.statemesh.api.files.FileSystemNames;
import org.jspecify.annotations.Nullable;

/**
 * Finds the objects that use a resource of one project. Stopped workloads count, and pods count until they have
 * finished. Jobs count only through their pods. An instance reads each kind at most once, when it first needs it. Not
 * thread-safe.
 */
public final class Dependents {
    private static final List<Kind> WORKLOADS =
            List.of(Kind.APPLICATION, Kind.DEPLOYMENT, Kind.STATEFUL_SET, Kind.DAEMON_SET, Kind.CRON_JOB, Kind.POD);

    private final Function<Kind, List<JsonNode>> source;
    private final boolean hidesReplicas;
    private final Map<Kind, List<JsonNode>> read = new EnumMap<>(Kind.class);

    /** @param source returns the project's objects of a kind */
    public Dependents(Function<Kind, List<JsonNode>> source) {
        this(source, false);
    }

    private Dependents(Function<Kind, List<JsonNode>> source, boolean hidesReplicas) {
        this.source = source;
        this.hidesReplicas = hidesReplicas;
    }

    /**
     * Returns a view that names a replica's application instead of the replica, which can be of an earlier release. It
     * omits terminating pods and the replicas of deleted applications.
     */
    public Dependents withoutReplicas() {
        return new Dependents(this::all, true);
    }

    public List<Dependent> ofSecret(String secret) {
        return concat(
                matching(
                        Kind.FILE_SYSTEM,
                        fileSystem -> FileSystemNames.keysSecret(References.name(fileSystem))
                                .equals(secret)),
                readers(secret::equals));
    }

    public List<Dependent> ofVolume(String claim) {
        return workloads(kind -> ofVolume(claim, kind));
    }

    public List<Dependent> ofVolume(String claim, Kind kind) {
        return matching(kind, workload -> References.claims(kind, workload).anyMatch(claim::equals));
    }

    /** Returns {@link #ofVolume} for every claim that a workload names, and reads each workload once. */
    Map<String, List<Dependent>> byVolume() {
        Map<String, List<Dependent>> users = new TreeMap<>();
        for (Kind kind : WORKLOADS) {
            candidates(kind)
                    .forEach(workload -> References.claims(kind, workload)
                            .forEach(claim -> users.computeIfAbsent(claim, _ -> new ArrayList<>())
                                    .add(new Dependent(kind, References.name(workload)))));
        }
        return users;
    }

    public List<Dependent> ofFileSystem(String name) {
        return workloads(kind -> mounting(name, kind));
    }

    public List<Dependent> ofBucket(String bucket) {
        Predicate<String> isKey = secret -> secret.startsWith(BucketSecret.prefix(bucket));
        return concat(
                concat(fileSystemsIn(bucket), matching(Kind.DATABASE, database -> needsBucket(database, bucket))),
                concat(claimsBackedUpTo(bucket), readers(isKey)));
    }

    private List<Dependent> claimsBackedUpTo(String bucket) {
        return candidates(Kind.VOLUME)
                .filter(volume -> volume.at("/status/deletedAt").asText().isEmpty()
                        && isIn(volume.at("/spec/backup/url"), bucket))
                .map(volume -> new Dependent(
                        Kind.PERSISTENT_VOLUME_CLAIM, volume.at("/status/claim").asText()))
                .toList();
    }

    /** Returns the workloads that read the connection Secret. */
    public List<Dependent> ofDatabase(String database) {
        return readers(DatabaseSecret.name(database)::equals);
    }

    /** Whether a database archives to the bucket, or is being restored from it. */
    private boolean needsBucket(JsonNode database, String bucket) {
        JsonNode backups = database.at("/spec/backups");
        boolean archives = backups.path("enabled").asBoolean(true)
                && (backups.hasNonNull("bucket")
                        ? isIn(backups.at("/bucket/url"), bucket)
                        : database.at("/status/backups/archive").asText().equals(bucket));
        JsonNode restore = database.at("/spec/restore");
        String source = restore.path("database").asText();
        boolean isSource = isIn(restore.at("/bucket/url"), bucket)
                || (!source.isEmpty()
                        && (source.equals(bucket)
                                || find(Kind.BUCKET, bucket)
                                        .at("/metadata/labels")
                                        .path(DatabaseNames.LABEL)
                                        .asText()
                                        .equals(source)));
        return archives
                || (isSource && !database.at("/status/server/initialized").asBoolean());
    }

    private boolean isIn(JsonNode url, String bucket) {
        return folder(url.asText())
                .filter(folder -> folder.isInProject() && folder.bucket().equals(bucket))
                .isPresent();
    }

    /**
     * Returns the file systems that could no longer store their data after a change of the key, and their pods. A mount
     * keeps the credentials with which it started. A file system with {@code spec.bucket} has a copy of them, whereas
     * the others follow a rotation.
     *
     * @param isRotation false if the key is revoked or loses a permission
     */
    public List<Dependent> brokenByKeyChange(String bucket, String key, boolean isRotation) {
        List<Dependent> broken = new ArrayList<>();
        for (Dependent fileSystem : fileSystemsWith(bucket, key)) {
            List<Dependent> pods = mounting(fileSystem.name(), Kind.POD);
            if (!isRotation || !pods.isEmpty() || hasOwnBucket(find(Kind.FILE_SYSTEM, fileSystem.name()))) {
                broken.add(fileSystem);
                broken.addAll(pods);
            }
        }
        return broken;
    }

    /**
     * Whether a leaked key may be changed although that breaks its users. A key of which a file system has a copy must
     * be revoked, because after a rotation the copy would still match the ID, and could be restored.
     */
    public boolean allowsForcedChange(String bucket, String key, boolean isRotation) {
        return !isRotation
                || fileSystemsWith(bucket, key).stream()
                        .noneMatch(fileSystem -> hasOwnBucket(find(Kind.FILE_SYSTEM, fileSystem.name())));
    }

    public List<Dependent> fileSystemsIn(String bucket) {
        return matching(
                Kind.FILE_SYSTEM,
                fileSystem -> folderOf(fileSystem)
                        .filter(folder ->
                                folder.isInProject() && folder.bucket().equals(bucket))
                        .isPresent());
    }

    /**
     * Returns the other file systems that write to the folder at {@code url}. A null URL stands for the Bucket that the
     * zone creates for {@code fileSystem}.
     */
    public List<Dependent> ofFolder(String fileSystem, @Nullable String url) {
        Optional<BucketFolder> folder = url == null ? Optional.of(zoneFolder(fileSystem)) : folder(url);
        return matching(
                Kind.FILE_SYSTEM,
                other -> !References.name(other).equals(fileSystem)
                        && !other.at("/spec/bucket/existingObjects").asBoolean()
                        && folder.isPresent()
                        && folder.equals(folderOf(other)));
    }

    /** Returns nothing for a malformed URL. */
    public Optional<BucketFolder> folder(String url) {
        return BucketFolder.of(url, all(Kind.BUCKET));
    }

    /** Returns the names of the claims that get this file system. */
    public List<String> claimsOf(String fileSystem) {
        return all(Kind.PERSISTENT_VOLUME_CLAIM).stream()
                .filter(claim -> FileSystemNames.serves(claim.at("/spec/accessModes")
                        .valueStream()
                        .map(JsonNode::asText)
                        .toList()))
                .filter(claim -> claim.at("/spec/volumeName").asText("files-").startsWith("files-"))
                .map(References::name)
                .filter(claim -> FileSystemNames.ofClaim(claim).equals(fileSystem))
                .toList();
    }

    private List<Dependent> mounting(String fileSystem, Kind kind) {
        return matching(
                kind,
                workload -> kind == Kind.APPLICATION
                        ? workload.at("/spec/shared").findValuesAsText("name").contains(fileSystem)
                        : References.claims(kind, workload).anyMatch(claim -> gets(claim, fileSystem)));
    }

    private boolean gets(String claim, String fileSystem) {
        return FileSystemNames.ofClaim(claim).equals(fileSystem)
                && (FileSystemNames.isSharedClaim(claim) || claimsOf(fileSystem).contains(claim));
    }

    private List<Dependent> fileSystemsWith(String bucket, String key) {
        return fileSystemsIn(bucket).stream()
                .filter(fileSystem -> hasOwnBucket(find(Kind.FILE_SYSTEM, fileSystem.name()))
                        ? hasCopyOf(bucket, key, fileSystem.name())
                        : key.equals(BucketKey.DEFAULT.name()))
                .toList();
    }

    /** Whether the file system's Secret holds this access key. A Secret without a key ID matches every key. */
    private boolean hasCopyOf(String bucket, String key, String fileSystem) {
        String encoded = find(Kind.SECRET, FileSystemNames.keysSecret(fileSystem))
                .at("/data/" + FileSystemNames.ACCESS_KEY)
                .asText();
        String id = new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8);
        return id.isBlank()
                || find(Kind.BUCKET, bucket)
                        .at("/status/keys")
                        .valueStream()
                        .anyMatch(issued -> issued.path("name").asText().equals(key)
                                && id.contains(issued.path("accessKeyId").asText()));
    }

    private Optional<BucketFolder> folderOf(JsonNode fileSystem) {
        if (hasOwnBucket(fileSystem)) {
            return folder(fileSystem.at("/spec/bucket/url").asText());
        }
        String name = References.name(fileSystem);
        // A file system does not take a Bucket that merely has its name.
        return Optional.of(zoneFolder(name))
                .filter(folder -> find(Kind.BUCKET, folder.bucket())
                        .at("/metadata/labels")
                        .path(FileSystemNames.LABEL)
                        .asText()
                        .equals(name));
    }

    private static BucketFolder zoneFolder(String fileSystem) {
        return new BucketFolder("", FileSystemNames.service(fileSystem), "");
    }

    private static boolean hasOwnBucket(JsonNode fileSystem) {
        return fileSystem.path("spec").hasNonNull("bucket");
    }

    private List<Dependent> readers(Predicate<String> secret) {
        return workloads(
                kind -> matching(kind, workload -> References.secrets(workload).anyMatch(secret)));
    }

    private static List<Dependent> workloads(Function<Kind, List<Dependent>> ofKind) {
        return WORKLOADS.stream().map(ofKind).flatMap(List::stream).distinct().toList();
    }

    private List<Dependent> matching(Kind kind, Predicate<JsonNode> uses) {
        return candidates(kind)
                .filter(uses)
                .flatMap(object -> kind == Kind.POD && hidesReplicas
                        ? podOrApplication(object)
                        : Stream.of(new Dependent(kind, References.name(object))))
                .toList();
    }

    private Stream<JsonNode> candidates(Kind kind) {
        return all(kind).stream()
                .filter(object -> kind != Kind.POD || !References.hasEnded(object))
                .sorted(Comparator.comparing(References::name));
    }

    private Stream<Dependent> podOrApplication(JsonNode pod) {
        if (References.isDeleted(pod)) {
            return Stream.empty();
        }
        String application = References.applicationOf(pod);
        return application.isEmpty()
                ? Stream.of(new Dependent(Kind.POD, References.name(pod)))
                : matching(Kind.APPLICATION, each -> References.name(each).equals(application)).stream();
    }

    JsonNode find(Kind kind, String name) {
        return all(kind).stream()
                .filter(object -> References.name(object).equals(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    List<JsonNode> all(Kind kind) {
        return read.computeIfAbsent(kind, source);
    }

    private static List<Dependent> concat(List<Dependent> first, List<Dependent> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }
}
