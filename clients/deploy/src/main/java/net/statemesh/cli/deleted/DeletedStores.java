// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deleted;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.deleted.DeletedStore;
import net.statemesh.api.deleted.StoreKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ObjectStates;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/**
 * The deleted stores whose data the zone still keeps.
 *
 * @param project empty for all projects, including deleted ones, which needs an administrator
 */
public record DeletedStores(ApiClient api, String project) {
    private static final String PERSISTENT_VOLUMES = "/api/v1/persistentvolumes";
    private static final int MAX_SHOWN = 20;

    /** Returns them by project, and then the newest first. The volume and the bucket of another store are left out. */
    public List<DeletedStoreView> all() {
        List<JsonNode> resources = api.list(path(project)).stream()
                .filter(resource -> resource.hasNonNull("status"))
                .toList();
        Set<String> parts = resources.stream()
                .flatMap(resource ->
                        Stream.of(resource.at("/status/bucket/deletedStore"), resource.at("/status/claim/volume")))
                .map(JsonNode::asText)
                .collect(Collectors.toSet());
        Stream<DeletedStoreView> volumes = api.list(ApiPaths.volumes(project)).stream()
                .filter(volume -> !volume.at("/status/deletedAt").asText().isEmpty())
                .map(DeletedStoreView::ofVolume);
        Stream<DeletedStoreView> orphans = project.isEmpty()
                ? api.list(PERSISTENT_VOLUMES).stream()
                        .filter(volume -> volume.at("/metadata/annotations").has(VolumeNames.ORPHANED_AT))
                        .map(DeletedStoreView::ofOrphan)
                : Stream.empty();
        return Stream.of(resources.stream().map(DeletedStoreView::ofResource), volumes, orphans)
                .flatMap(Function.identity())
                .filter(store -> !parts.contains(store.id()))
                .sorted(Comparator.comparing(DeletedStoreView::project)
                        .thenComparing(DeletedStoreView::deletedAt, Comparator.reverseOrder()))
                .toList();
    }

    /** Whether a store of this kind and name can be restored. */
    public boolean has(StoreKind kind, String name) {
        return all().stream().anyMatch(store -> !store.erasing() && store.matches(kind.word() + "/" + name));
    }

    /**
     * Plans to bring a store back. The operation ends when the store is ready.
     *
     * @param typed an ID, {@code KIND/NAME} or a name
     * @param timeout null to end the operation as soon as the zone has the request
     */
    public Operation<DeletedStoreView> restore(String typed, @Nullable Duration timeout) {
        DeletedStoreView store = find(typed);
        if (store.erasing()) {
            throw new StateMeshException(DeletedStoreErrors.NOT_RESTORED, "The " + store.title() + " is being erased.");
        }
        if (store.kind().equals(DeletedStoreView.VOLUME)) {
            throw new StateMeshException(
                    DeletedStoreErrors.NOT_RESTORED,
                    "'" + typed + "' is a volume.",
                    "statemesh volumes restore " + store.id());
        }
        if (api.find(collection(store.project(), store.kind() + "s") + "/" + store.name())
                .isPresent()) {
            throw new StateMeshException(
                    DeletedStoreErrors.NOT_RESTORED,
                    "The project has another " + store.title() + ", and a restore never overwrites a store.",
                    "delete that one, which can then be restored too, and run: statemesh deleted restore "
                            + store.id());
        }
        OperationPlan plan = OperationPlan.asking("Restore the " + store.title() + "?")
                .changes("The " + store.title() + " returns with the data and the settings that it had at "
                        + store.deletedAt() + ".")
                .stays("The keys and passwords that the zone issued for it stay invalid, and it gets new ones.")
                .costs("It is charged as it was before its deletion.")
                .build();
        return new Operation<>(plan, listener -> {
            request(store.project(), store.id(), "restore");
            if (timeout != null) {
                awaitRestore(store, timeout);
                listener.progress("  The " + store.title() + " is starting.");
                awaitReady(store, timeout);
            }
            listener.done((timeout == null ? "restoring " : "restored  ") + store.title());
            return store;
        });
    }

    /** Plans to erase a store now. The zone does that in the background. */
    public Operation<DeletedStoreView> purge(String typed) {
        DeletedStoreView store = find(typed);
        OperationPlan.Builder plan = OperationPlan.asking("Erase the deleted " + store.title() + " for good?")
                .changes("The " + store.title() + " of project '" + store.project() + "', which was deleted at "
                        + store.deletedAt() + ", is erased and can no longer be restored.");
        if (store.kind().equals(StoreKind.DATABASE.word())) {
            plan.stays("Backups that were not deleted with the database stay until you delete their archive.")
                    .costs("An archive in the zone is charged until then.");
        } else if (store.kind().equals(StoreKind.BUCKET.word())) {
            plan.stays("If object lock protects objects, the bucket stays until their protection ends.");
        }
        return new Operation<>(plan.build(), listener -> {
            ObjectNode patch = Json.object();
            if (store.projectDeleted()) {
                patch.withObject("/metadata/annotations").put(VolumeNames.PURGE, "true");
                api.mergePatch(PERSISTENT_VOLUMES + "/" + store.id(), patch);
            } else if (store.kind().equals(DeletedStoreView.VOLUME)) {
                patch.putObject("spec").put("purge", true);
                api.mergePatch(ApiPaths.volumes(store.project()) + "/" + store.id(), patch);
            } else {
                request(store.project(), store.id(), "purge");
            }
            listener.done("erasing  " + store.title());
            return store;
        });
    }

    /** Erases what the zone keeps of a resource that has just disappeared. It keeps nothing of one that never had data. */
    public void purgeRemains(StoreKind kind, String name, String uid) {
        String id = DeletedStore.nameOf(kind, name, uid);
        if (all().stream().anyMatch(store -> store.id().equals(id))) {
            request(project, id, "purge");
        }
    }

    private DeletedStoreView find(String typed) {
        List<DeletedStoreView> found =
                all().stream().filter(store -> store.matches(typed)).toList();
        if (found.isEmpty()) {
            throw new StateMeshException(
                    DeletedStoreErrors.NOT_FOUND,
                    (project.isEmpty() ? "The zone" : "Project '" + project + "'") + " has no deleted store '" + typed
                            + "'.",
                    "statemesh deleted list" + (project.isEmpty() ? " --all-projects" : ""));
        }
        if (found.size() > 1) {
            throw new StateMeshException(
                    DeletedStoreErrors.AMBIGUOUS,
                    "Several deleted stores are named '" + typed + "'.",
                    found.stream()
                            .limit(MAX_SHOWN)
                            .map(DeletedStoreView::identity)
                            .toList(),
                    List.of("use the ID of one of these"));
        }
        return found.getFirst();
    }

    private void request(String namespace, String id, String field) {
        ObjectNode patch = Json.object();
        patch.putObject("spec").put(field, true);
        api.mergePatch(path(namespace) + "/" + id, patch);
    }

    private void awaitRestore(DeletedStoreView store, Duration timeout) {
        JsonNode left = new ObjectStates(api, path(store.project()), store.id())
                .await(
                        timeout,
                        found -> Optional.of(found.orElseGet(MissingNode::getInstance))
                                .filter(resource ->
                                        !resource.at("/spec/restore").asBoolean()
                                                || resource.at("/spec/purge").asBoolean()))
                .orElseThrow(() -> new StateMeshException(
                        DeletedStoreErrors.TIMEOUT,
                        "The " + store.title() + " is not restored after " + timeout.toSeconds()
                                + " s. The zone keeps trying.",
                        "statemesh deleted list"));
        if (!left.isMissingNode()) {
            throw new StateMeshException(
                    DeletedStoreErrors.NOT_RESTORED,
                    "The " + store.title() + " was not restored. "
                            + left.at("/status/message").asText("It is being erased."));
        }
    }

    private void awaitReady(DeletedStoreView store, Duration timeout) {
        var _ = new ObjectStates(api, collection(store.project(), store.kind() + "s"), store.name())
                .await(
                        timeout,
                        found -> found.filter(resource ->
                                resource.at("/status/phase").asText().equals("Ready")))
                .orElseThrow(() -> new StateMeshException(
                        DeletedStoreErrors.TIMEOUT,
                        "The " + store.title() + " is restored, but not ready after " + timeout.toSeconds() + " s.",
                        "kubectl describe " + store.kind() + " " + store.name()));
    }

    private static String path(String project) {
        return collection(project, "deletedstores");
    }

    private static String collection(String project, String resource) {
        return "/apis/" + ApiGroup.API_VERSION + (project.isEmpty() ? "" : "/namespaces/" + ApiPaths.encode(project))
                + "/" + resource;
    }
}
