// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.deleted.DeletedStore;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.StoreFile;
import net.statemesh.machine.Json;

/**
 * Restarts the retention period of a backup's deleted stores and orphaned volumes. Their data may have been in use again
 * since the backup, and must not be erased before its owner can restore it.
 */
final class RestoredDeletions {
    private RestoredDeletions() {}

    static void renew(StoreFile store, Instant now) throws IOException {
        for (String resource : List.of("deletedstores." + ApiGroup.GROUP, "persistentvolumes")) {
            for (ObjectKey key : store.keys(resource)) {
                ObjectNode object = (ObjectNode) Json.standard().readTree(store.read(key));
                store.replace(key, Json.bytes(renewed(object, now)));
            }
        }
    }

    /** No controller may be running. */
    static void renew(KubernetesClient administrator, Instant now) {
        KubernetesSerialization json = administrator.getKubernetesSerialization();
        for (PersistentVolume volume : administrator.persistentVolumes().list().getItems()) {
            if (ObjectMetadata.annotations(volume).containsKey(VolumeNames.ORPHANED_AT)) {
                administrator
                        .resource(json.convertValue(
                                renewed(json.convertValue(volume, ObjectNode.class), now), PersistentVolume.class))
                        .update();
            }
        }
        // The backup of an earlier release does not have the kind.
        if (administrator
                        .apiextensions()
                        .v1()
                        .customResourceDefinitions()
                        .withName(HasMetadata.getFullResourceName(DeletedStore.class))
                        .get()
                == null) {
            return;
        }
        for (DeletedStore store : administrator
                .resources(DeletedStore.class)
                .inAnyNamespace()
                .list()
                .getItems()) {
            String patch = renewed(json.convertValue(store, ObjectNode.class), now)
                    .retain("spec", "status")
                    .toString();
            PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);
            administrator.resource(store).patch(merge, patch);
            administrator.resource(store).subresource("status").patch(merge, patch);
        }
    }

    static ObjectNode renewed(ObjectNode object, Instant now) {
        if (object.at("/status/eraseAt").isTextual()) {
            object.withObject("/spec").put("purge", false);
            object.withObject("/status")
                    .put("phase", "Deleted")
                    .put(
                            "eraseAt",
                            now.truncatedTo(ChronoUnit.SECONDS)
                                    .plus(DeletedStore.KEPT)
                                    .toString());
        } else if (object.at("/metadata/annotations") instanceof ObjectNode annotations) {
            annotations.remove(List.of(VolumeNames.ORPHANED_AT, VolumeNames.PURGE));
        }
        return object;
    }
}
