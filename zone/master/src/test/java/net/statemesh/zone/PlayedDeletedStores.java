// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.deleted.DeletedStore;
import net.statemesh.api.deleted.DeletedStoreStatus;
import net.statemesh.api.deleted.StoreKind;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.api.volume.VolumeSpec;
import net.statemesh.machine.Json;

/** The DeletedStores of a project as its owner uses them. */
public record PlayedDeletedStores(KubernetesClient client, String project) {
    public List<DeletedStore> all() {
        return client.resources(DeletedStore.class).inNamespace(project).list().getItems();
    }

    /** Waits for the only deleted store of this name. */
    public DeletedStore named(String name) {
        return TestZone.await()
                .until(
                        () -> all().stream()
                                .filter(store -> store.getStatus() != null
                                        && store.getStatus().name().equals(name))
                                .toList(),
                        found -> found.size() == 1)
                .getFirst();
    }

    public void restore(DeletedStore store) {
        request(store, "restore");
        awaitGone(store);
    }

    /** Returns the reason for which the zone refuses a restore. */
    public String refusal(DeletedStore store) {
        request(store, "restore");
        return TestZone.await()
                .until(client.resource(store)::require, now -> !now.getSpec().restore())
                .getStatus()
                .message();
    }

    public void request(DeletedStore store, String field) {
        client.resource(store)
                .patch(PatchContext.of(PatchType.JSON_MERGE), Json.text(Map.of("spec", Map.of(field, true))));
    }

    /** Ends the week of a store. */
    public void expire(DeletedStore store) {
        client.resource(store)
                .subresource("status")
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        Json.text(Map.of("status", Map.of("eraseAt", Instant.EPOCH.toString()))));
    }

    public void awaitGone(DeletedStore store) {
        TestZone.await().until(() -> client.resource(store).get() == null);
    }

    /** Records a store that has no parts as deleted. */
    public DeletedStore pretend(StoreKind kind, String name) {
        DeletedStore store = new DeletedStore();
        store.setMetadata(ObjectMetadata.named(project, DeletedStore.nameOf(kind, name, "pretended")));
        DeletedStore created = client.resource(store).create();
        Instant now = Instant.now();
        String resource = Json.text(Map.of(
                "metadata",
                Map.of("namespace", project, "name", name),
                "spec",
                Map.of(),
                "status",
                Map.of("phase", "Pending")));
        created.setStatus(new DeletedStoreStatus(
                kind,
                name,
                DeletedStoreStatus.Phase.DELETED,
                null,
                now.toString(),
                now.plus(DeletedStore.KEPT).toString(),
                resource,
                null,
                null));
        return client.resource(created).updateStatus();
    }

    /** Does for a claim what the volume controller does, and returns its Volume. */
    public Resource<Volume> provision(String claim) {
        Resource<PersistentVolumeClaim> resource =
                client.persistentVolumeClaims().inNamespace(project).withName(claim);
        ObjectMeta metadata =
                TestZone.await().until(resource::get, Objects::nonNull).getMetadata();
        String id = VolumeNames.idOfClaim(metadata.getUid());
        Volume volume = new Volume();
        volume.setMetadata(ObjectMetadata.named(project, id)
                .edit()
                .withLabels(metadata.getLabels())
                .build());
        volume.setSpec(new VolumeSpec(List.of(), null, false));
        client.resource(volume).create();
        resource.patch(PatchContext.of(PatchType.JSON_MERGE), Json.text(Map.of("spec", Map.of("volumeName", id))));
        return client.resources(Volume.class).inNamespace(project).withName(id);
    }
}
