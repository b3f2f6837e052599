// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.deleted;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.NonDeletingOperation;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Quantities;
import net.statemesh.api.SecretData;
import net.statemesh.api.bucket.Bucket;
import net.statemesh.api.deleted.DeletedStore;
import net.statemesh.api.deleted.DeletedStoreStatus;
import net.statemesh.api.deleted.StoreKind;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.machine.Json;
import net.statemesh.zone.cache.ChangeHandler;
import net.statemesh.zone.cache.ObjectKey;
import net.statemesh.zone.cache.ZoneCache;
import net.statemesh.zone.exact.ExactDeletion;
import net.statemesh.zone.exact.ExactStatus;
import net.statemesh.zone.install.ServicePermissions;
import org.jspecify.annotations.Nullable;

/** Reads and writes DeletedStores. Every method can be repeated after a failure. */
public record Retention(KubernetesClient client, ZoneCache cache, Clock clock) {
    /** The entry of a DeletedStore's own Secret, which holds the Secret with the store's passphrase as JSON. */
    private static final String SAVED_SECRET = "secret.json";

    /** How long a bucket with locked objects stays before the next attempt to erase it. */
    private static final Duration LOCK_RETRY = Duration.ofDays(1);

    /**
     * Records a store that is being deleted. Call this before deleting any of its parts. Only the first call counts, so
     * later ones may lack parts.
     *
     * @param bucket a bucket that the caller is going to delete with the store
     * @param passphrase a Secret of which a copy is kept
     */
    public DeletedStoreStatus keep(
            HasMetadata store,
            @Nullable PersistentVolumeClaim claim,
            @Nullable Bucket bucket,
            @Nullable Secret passphrase) {
        String project = store.getMetadata().getNamespace();
        String name = DeletedStore.nameOf(store);
        DeletedStore deleted = find(project, name).orElseGet(() -> {
            DeletedStore created = new DeletedStore();
            created.setMetadata(ObjectMetadata.named(project, name));
            return client.resource(created).create();
        });
        if (deleted.getStatus() != null) {
            return deleted.getStatus();
        }
        if (passphrase != null) {
            saveSecret(deleted, passphrase);
        }
        Instant now = now();
        DeletedStoreStatus status = new DeletedStoreStatus(
                StoreKind.of(store),
                store.getMetadata().getName(),
                DeletedStoreStatus.Phase.DELETED,
                null,
                now.toString(),
                now.plus(DeletedStore.KEPT).toString(),
                SavedResource.of(store),
                claim == null || claim.getSpec().getVolumeName() == null ? null : terms(claim),
                bucket == null ? null : new DeletedStoreStatus.Part(bucket.name(), DeletedStore.nameOf(bucket)));
        write(deleted, status);
        return status;
    }

    /** Deletes a claim so that only a restore gets its volume, and not the next application with the same name. */
    public void release(PersistentVolumeClaim claim) {
        String volume = claim.getSpec().getVolumeName();
        if (volume != null) {
            ObjectNode patch = Json.object();
            patch.withObject("/metadata/labels").putNull(Labels.APPLICATION);
            patchVolume(claim.getMetadata().getNamespace(), volume, patch);
        }
        ExactDeletion.delete(client, claim);
    }

    /** Whether the store is being deleted and has its DeletedStore, so that the deletion can only go on. */
    public boolean isKept(HasMetadata store) {
        return store.isMarkedForDeletion()
                && find(store.getMetadata().getNamespace(), DeletedStore.nameOf(store))
                        .isPresent();
    }

    /** Whether a resource is still being restored, so that its controller must wait. */
    public boolean isBeingRestored(HasMetadata store) {
        String source = ObjectMetadata.annotations(store).get(DeletedStore.RESTORED_FROM);
        return source != null
                && Optional.ofNullable(cache.deletedStores()
                                .getIndexer()
                                .getByKey(new ObjectKey(store.getMetadata().getNamespace(), source).toString()))
                        .map(DeletedStore::getStatus)
                        .filter(status -> status.kind() == StoreKind.of(store)
                                && status.name().equals(store.getMetadata().getName()))
                        .isPresent();
    }

    /** Passes the key of the store whenever a DeletedStore of this kind changes or disappears. */
    public void onChange(StoreKind kind, Consumer<ObjectKey> listener) {
        Consumer<DeletedStore> changed = deleted -> {
            if (deleted.getStatus() != null && deleted.getStatus().kind() == kind) {
                listener.accept(new ObjectKey(
                        deleted.getMetadata().getNamespace(),
                        deleted.getStatus().name()));
            }
        };
        cache.deletedStores().addEventHandler(ChangeHandler.of(changed, changed));
    }

    /** Asks the API server, because a new bucket would take over data whose DeletedStore the cache does not have yet. */
    public List<DeletedStore> buckets(String project) {
        return client.resources(DeletedStore.class).inNamespace(project).list().getItems().stream()
                .filter(deleted ->
                        deleted.getStatus() != null && deleted.getStatus().kind() == StoreKind.BUCKET)
                .toList();
    }

    /** Ends a DeletedStore whose data is erased or restored. Its Secret is garbage-collected. */
    public void forget(DeletedStore deleted) {
        ExactDeletion.delete(client, deleted);
    }

    /** Gives up erasing a bucket for now, which makes it restorable again. */
    public void postponeForLock(DeletedStore deleted) {
        write(
                request(deleted, "purge", false),
                deleted.getStatus()
                        .with(
                                DeletedStoreStatus.Phase.DELETED,
                                "Object lock protects some objects, so the bucket is erased when their protection has ended.",
                                now().plus(LOCK_RETRY).toString()));
    }

    public DeletedStore explain(DeletedStore deleted, String message) {
        DeletedStoreStatus status = deleted.getStatus();
        return message.equals(status.message())
                ? deleted
                : write(deleted, status.with(status.phase(), message, status.eraseAt()));
    }

    Optional<DeletedStore> find(String project, String name) {
        return client
                .resources(DeletedStore.class)
                .inNamespace(project)
                .withField("metadata.name", name)
                .list()
                .getItems()
                .stream()
                .findFirst();
    }

    /** Sets a field of the spec. */
    DeletedStore request(DeletedStore deleted, String field, boolean value) {
        return client.resource(deleted)
                .patch(PatchContext.of(PatchType.JSON_MERGE), Json.text(Map.of("spec", Map.of(field, value))));
    }

    DeletedStore write(DeletedStore deleted, DeletedStoreStatus status) {
        return ExactStatus.write(client, DeletedStore::new, deleted, status);
    }

    /** Returns false if the volume is gone, or is not one of StateMesh's storage. */
    boolean setPurge(String project, String volume, boolean purge) {
        return patchVolume(project, volume, Json.tree(Map.of("spec", Map.of("purge", purge))));
    }

    /** Returns the status of the volume if the owner has since claimed it under another name. */
    Optional<VolumeStatus> renamed(String project, DeletedStoreStatus.Claim former) {
        return client
                .resources(Volume.class)
                .inNamespace(project)
                .withField("metadata.name", former.volume())
                .list()
                .getItems()
                .stream()
                .findFirst()
                .map(Volume::getStatus)
                .filter(status -> !former.name().equals(status.claim()));
    }

    /** Returns the copy that {@link #keep} has made. */
    Optional<Secret> savedSecret(DeletedStore deleted) {
        String project = deleted.getMetadata().getNamespace();
        return Optional.ofNullable(ServicePermissions.secret(client, project, secretName(deleted)))
                .map(holder -> Json.treeOrMissing(SecretData.entry(holder, SAVED_SECRET)))
                .filter(JsonNode::isObject)
                .map(saved -> client.getKubernetesSerialization().convertValue(saved, Secret.class))
                // A project's owner can edit the copy.
                .map(saved -> saved.edit()
                        .editOrNewMetadata()
                        .withNamespace(project)
                        .endMetadata()
                        .build());
    }

    Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }

    private void saveSecret(DeletedStore deleted, Secret secret) {
        String project = deleted.getMetadata().getNamespace();
        Secret copy = new SecretBuilder()
                .withNewMetadata()
                .withName(secret.getMetadata().getName())
                .withLabels(ObjectMetadata.labels(secret))
                .endMetadata()
                .withData(secret.getData())
                .build();
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(project)
                        .withName(secretName(deleted))
                        .addToOwnerReferences(ObjectMetadata.controllerReference(deleted))
                        .endMetadata()
                        .withData(SecretData.encode(Map.of(
                                SAVED_SECRET,
                                client.getKubernetesSerialization().asJson(copy))))
                        .build())
                .createOr(NonDeletingOperation::update);
    }

    private boolean patchVolume(String project, String id, ObjectNode patch) {
        Volume volume = new Volume();
        volume.setMetadata(ObjectMetadata.named(project, id));
        try {
            client.resource(volume).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString());
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                throw e;
            }
            return false;
        }
    }

    private static DeletedStoreStatus.Claim terms(PersistentVolumeClaim claim) {
        return new DeletedStoreStatus.Claim(
                claim.getMetadata().getName(),
                claim.getSpec().getVolumeName(),
                Quantities.bytes(claim.getSpec().getResources().getRequests().get("storage")),
                claim.getSpec().getStorageClassName(),
                ObjectMetadata.labels(claim));
    }

    private static String secretName(DeletedStore deleted) {
        return "deleted." + deleted.name();
    }
}
