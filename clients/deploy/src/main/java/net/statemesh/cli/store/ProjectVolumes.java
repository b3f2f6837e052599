// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.Hostnames;
import net.statemesh.api.Labels;
import net.statemesh.api.Quantities;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.dependents.Dependent;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.validation.Violation;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.application.ProjectDependents;
import net.statemesh.cli.application.VolumeClaims;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.Conflicts;
import net.statemesh.cli.client.ObjectStates;
import net.statemesh.cli.client.TokenAccounts;
import org.jspecify.annotations.Nullable;

/** Manages a project's volumes through their claims and Volume resources. */
public record ProjectVolumes(ApiClient api, String project) {
    public static List<VolumeView> ofAllProjects(ApiClient api) {
        return new ProjectVolumes(api, "").all();
    }

    /**
     * Returns the volumes, including deleted ones, sorted by project and name. For equal names, the live volume comes
     * first, and then the newest.
     */
    public List<VolumeView> all() {
        Map<String, JsonNode> volumes = new HashMap<>();
        items(ApiPaths.volumes(project))
                .forEach(volume ->
                        volumes.put(key(volume, volume.at("/metadata/name").asText()), volume));
        List<VolumeView> all = new ArrayList<>();
        items(ApiPaths.claims(project))
                .filter(claim -> !FileSystemNames.isFileSystemClaim(
                        claim.at("/metadata/name").asText(),
                        claim.at("/spec/volumeName").asText()))
                .forEach(claim -> all.add(new VolumeView(
                        claim,
                        Objects.requireNonNullElse(
                                volumes.remove(key(claim, idOf(claim))), MissingNode.getInstance()))));
        volumes.values().forEach(volume -> all.add(new VolumeView(MissingNode.getInstance(), volume)));
        all.sort(Comparator.comparing(VolumeView::project)
                .thenComparing(VolumeView::name)
                .thenComparing(VolumeView::isDeleted)
                .thenComparing(VolumeView::created, Comparator.reverseOrder()));
        return all;
    }

    private Stream<JsonNode> items(String path) {
        return api.find(path).stream().flatMap(list -> list.path("items").valueStream());
    }

    private static String key(JsonNode inProject, String id) {
        return inProject.at("/metadata/namespace").asText() + "/" + id;
    }

    public static String idOf(JsonNode claim) {
        return claim.at("/spec/volumeName")
                .asText(VolumeNames.idOfClaim(claim.at("/metadata/uid").asText()));
    }

    /** Finds a volume by name or ID, including deleted ones. */
    public VolumeView find(String name) {
        List<VolumeView> all = all();
        return all.stream()
                .filter(volume -> volume.name().equals(name)
                        || (!name.isEmpty() && volume.id().equals(name)))
                .findFirst()
                .orElseThrow(() -> new StateMeshException(
                        VolumeErrors.UNKNOWN,
                        "Project '" + project + "' has no volume '" + name + "'.",
                        all.isEmpty()
                                ? List.of()
                                : List.of("it has "
                                        + String.join(
                                                ", ",
                                                all.stream()
                                                        .map(VolumeView::name)
                                                        .distinct()
                                                        .limit(20)
                                                        .toList())),
                        List.of("statemesh volumes list")));
    }

    /** Returns the other volumes of the same name that are deleted, the newest first. */
    public List<VolumeView> deletedNamesakes(VolumeView volume) {
        return all().stream()
                .filter(other -> other.isDeleted()
                        && other.name().equals(volume.name())
                        && !other.id().equals(volume.id()))
                .toList();
    }

    /** Finds a volume that StateMesh's storage provides and that is not deleted. */
    public VolumeView findOwn(String name) {
        VolumeView found = find(name);
        if (found.isDeleted()) {
            throw new StateMeshException(
                    VolumeErrors.UNKNOWN, "The volume '" + name + "' is deleted.", "statemesh volumes restore " + name);
        }
        if (!found.isOwn()) {
            throw new StateMeshException(
                    VolumeErrors.REFUSED,
                    "The volume '" + name + "' is not provisioned yet, or belongs to another storage driver.",
                    "statemesh volumes info " + name);
        }
        return found;
    }

    /** Returns the claim for a restore without creating it, and throws if the name is taken. */
    public ObjectNode newClaim(String name, long bytes, String storageClass) {
        if (all().stream()
                .anyMatch(volume -> !volume.isDeleted() && volume.name().equals(name))) {
            throw new StateMeshException(
                    VolumeErrors.IN_USE,
                    "The volume '" + name + "' already exists, and a restore never overwrites a volume.",
                    "restore under another name",
                    "statemesh volumes delete " + name);
        }
        ObjectNode claim = TokenAccounts.object("v1", "PersistentVolumeClaim", name);
        claim.withArray("/spec/accessModes").add("ReadWriteOnce");
        claim.withObject("/spec/resources/requests")
                .put("storage", Quantities.ofBytes(bytes).toString());
        if (!storageClass.isEmpty()) {
            claim.withObject("/spec").put("storageClassName", storageClass);
        }
        return claim;
    }

    /** Patches the current spec. {@code change} runs again after each conflict. */
    public void changeSpec(String name, BiConsumer<VolumeView, ObjectNode> change) {
        Conflicts.retry(() -> {
            VolumeView now = findOwn(name);
            ObjectNode patch = JsonNodeFactory.instance.objectNode();
            patch.putObject("metadata").set("resourceVersion", now.volume().at("/metadata/resourceVersion"));
            change.accept(now, patch.putObject("spec"));
            return api.mergePatch(ApiPaths.volumes(project) + "/" + now.id(), patch);
        });
    }

    /**
     * Enables daily backups, starts one now, and returns the nonce that its result will carry. A restored volume that writes to the folder it came from
     * inherits the retention count, so that the default does not shorten the history.
     */
    public String scheduleBackups(String name, String url, @Nullable Integer keep) {
        String nonce = UUID.randomUUID().toString();
        changeSpec(name, (volume, spec) -> {
            ObjectNode backup = spec.putObject("backup").put("url", url).put("nonce", nonce);
            int inherited = volume.status().at("/restore/keep").asInt();
            if (keep != null) {
                backup.put("keep", keep);
            } else if (inherited > 0
                    && !volume.volume().at("/spec/backup").has("url")
                    && volume.restoredFromUrl().equals(Optional.of(url))) {
                backup.put("keep", inherited);
            }
        });
        return nonce;
    }

    /** Returns the URLs of the Buckets that hold the zone's backups of volumes, by name. */
    public Map<String, String> zoneBackupFolders() {
        return items(Dependent.Kind.BUCKET.path(project) + "?labelSelector=" + ApiPaths.encode(Labels.VOLUME_BACKUPS))
                .filter(bucket -> bucket.at("/status/url").isTextual())
                .collect(Collectors.toMap(
                        bucket -> bucket.at("/metadata/name").asText(),
                        bucket -> bucket.at("/status/url").asText()));
    }

    /** Whether the zone provides the folder and its credentials, which a client must then not replace. */
    public boolean isZoneFolder(String url) {
        return zoneBackupFolders().values().stream().anyMatch(bucket -> (url + "/").startsWith(bucket + "/"));
    }

    /** Waits for a state, or throws. {@code doing} completes the message "The volume is not … after 5 s". */
    public VolumeView await(JsonNode claim, Duration timeout, String doing, Predicate<VolumeView> reached) {
        return watch(claim, timeout, reached).orElseThrow(() -> timedOut(claim, timeout, doing, List.of()));
    }

    /** Empty if the volume does not reach that state in time. */
    public Optional<VolumeView> watch(JsonNode claim, Duration timeout, Predicate<VolumeView> reached) {
        return new ObjectStates(api, ApiPaths.volumes(project), idOf(claim))
                .await(
                        timeout,
                        volume -> volume.filter(found -> found.has("status"))
                                .map(found -> new VolumeView(claim, found))
                                .filter(reached));
    }

    public static StateMeshException timedOut(JsonNode claim, Duration timeout, String doing, List<String> evidence) {
        String name = claim.at("/metadata/name").asText();
        return new StateMeshException(
                VolumeErrors.TIMEOUT,
                "The volume '" + name + "' is not " + doing + " after " + timeout.toSeconds()
                        + " s. The operation continues in the background.",
                evidence,
                List.of("statemesh volumes info " + name));
    }

    /** Removes the credentials that were given for restoring this volume. */
    public void forgetRestoreCredentials(String name) {
        StoredCredentials.ofRestores(this).removeIf(key -> key.startsWith(name + "."));
    }

    /** Returns the workloads that use a volume, and the pods that belong to no application. */
    public List<Dependent> dependents(String name) {
        return ProjectDependents.read(api, project).withoutReplicas().ofVolume(name);
    }

    /** Whether no workload other than this application uses a volume. */
    public boolean isUsedOnlyBy(String name, String application) {
        return dependents(name).stream().allMatch(new Dependent(Dependent.Kind.APPLICATION, application)::equals);
    }

    /** Checks that each claimed volume exists or has a size, and that no other application uses it. */
    public List<Violation> check(String application, List<Mounts.Volume> wanted) {
        return new VolumeClaims(api, project).check(application, wanted);
    }

    /** Returns the applications that claim a volume, including stopped ones. */
    public List<String> users(String name) {
        return new VolumeClaims(api, project).users(name);
    }

    public static List<String> namedBy(JsonNode application) {
        return VolumeClaims.namedBy(application);
    }

    /** Deletes a volume without waiting, and returns a message for the user. Callers check that it is unused. */
    public String delete(VolumeView volume, boolean purge) {
        if (volume.isOwn()) {
            ObjectNode patch = JsonNodeFactory.instance.objectNode();
            patch.putObject("metadata")
                    .putObject("labels")
                    .putNull(Labels.APPLICATION); // Otherwise its application would get it back.
            patch.putObject("spec").put("purge", purge);
            api.mergePatch(ApiPaths.volumes(project) + "/" + volume.id(), patch);
        }
        if (!volume.isDeleted()) {
            api.delete(claimPath(volume.name()));
            boolean isFinished = purge || volume.text("/source").isEmpty();
            if (isFinished && volume.askedSource().contains("/")) {
                forgetRestoreCredentials(volume.name());
            }
        }
        boolean isKept = !purge && !volume.status().path("copies").isEmpty();
        return "deleted  volume " + volume.name()
                + (isKept
                        ? "; to undo this within " + VolumeNames.KEPT.toDays() + " days: statemesh volumes restore "
                                + (deletedNamesakes(volume).isEmpty() ? volume.name() : volume.id())
                        : "");
    }

    public String claimPath(String name) {
        return ApiPaths.claims(project) + "/" + name;
    }

    /** Returns the name of a new volume or snapshot, or throws if it is invalid. */
    public static String validName(String what, String name) {
        if (!Hostnames.isDnsLabel(name)) {
            throw new StateMeshException(
                    CliErrors.USAGE,
                    what + " is '" + name + "': it must consist of a-z, 0-9 and '-', and have at most 63 characters.");
        }
        return name;
    }
}
