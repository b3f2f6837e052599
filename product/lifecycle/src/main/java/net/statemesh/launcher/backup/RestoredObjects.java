// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.SystemNames;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.StoreFile;
import net.statemesh.machine.Json;
import net.statemesh.volumes.RestoredVolume;

/** Prepares the objects of a backup for a zone in which time has passed since. */
final class RestoredObjects {
    /** More than any zone writes between a backup and its restore. */
    private static final long SKIPPED_REVISIONS = 1_000_000_000;

    private RestoredObjects() {}

    /** The ids of the volumes whose keys are in a store. */
    static List<String> volumeKeys(Path file) throws IOException {
        try (StoreFile store = StoreFile.open(file)) {
            return store.keys("secrets").stream()
                    .filter(key -> key.namespace().equals(VolumeNames.KEY_NAMESPACE))
                    .map(ObjectKey::name)
                    .filter(RestoredObjects::isVolumeId)
                    .toList();
        }
    }

    static boolean isVolumeId(String name) {
        return name.startsWith(VolumeNames.idOfClaim(""));
    }

    /** Returns the access in the store that a restore replaces, or empty if it is missing or damaged. The store is not touched. */
    static Optional<AccessObjects> survivingAccess(Path dataFolder, Path workFolder, Instant now) {
        try (StoreFile store = StoreFile.open(StoreFile.copy(dataFolder, workFolder))) {
            return Optional.of(AccessObjects.in(new FileAccessStore(store, now)));
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    static EndedAccess prepare(Path file, Instant now, boolean hasNewChain, Optional<AccessObjects> survivor)
            throws IOException {
        try (StoreFile store = StoreFile.open(file)) {
            store.skipRevisions(SKIPPED_REVISIONS);
            RestoredDeletions.renew(store, now);
            for (ObjectKey key : store.keys("volumes." + ApiGroup.GROUP)) {
                store.replace(
                        key, Json.bytes(protect((ObjectNode) Json.standard().readTree(store.read(key)), now)));
            }
            if (hasNewChain) {
                // the master would keep the old chain's election, whose epoch is higher than any of the new one
                store.delete(new ObjectKey("configmaps", SystemNames.NAMESPACE, SystemNames.NODE_SET_CONFIG_MAP));
            }
            FileAccessStore access = new FileAccessStore(store, now);
            AccessReview review = new AccessReview(AccessObjects.in(access), survivor);
            review.applyTo(access);
            return review.result();
        }
    }

    /** Protects the volumes through an API server. No controller may be running. */
    static void protectVolumes(KubernetesClient administrator, Instant now) {
        RestoredDeletions.renew(administrator, now);
        KubernetesSerialization json = administrator.getKubernetesSerialization();
        for (Volume volume :
                administrator.resources(Volume.class).inAnyNamespace().list().getItems()) {
            ObjectNode next = protect(json.convertValue(volume, ObjectNode.class), now);
            next.withObject("/metadata").retain("annotations");
            PatchContext merge = PatchContext.of(PatchType.JSON_MERGE);
            administrator.resource(volume).patch(merge, next.toString());
            administrator.resource(volume).subresource("status").patch(merge, next.toString());
        }
    }

    /** Operators may have changed their settings since the backup, so their nodes get no new pods until they publish again. */
    static void expireOperatorSettings(KubernetesClient administrator) {
        for (Lease lease : administrator
                .leases()
                .inNamespace(SystemNames.NODE_LEASE_NAMESPACE)
                .list()
                .getItems()) {
            if (!OperatorSettings.textOf(lease).isEmpty()) {
                ObjectNode change = Json.object();
                change.withObject("/metadata/annotations")
                        .put(
                                OperatorSettings.ANNOTATION,
                                OperatorSettings.of(lease).unconfirmed().published());
                administrator.resource(lease).patch(PatchContext.of(PatchType.JSON_MERGE), change.toString());
            }
        }
    }

    /**
     * An old object must not destroy newer data. A volume that was deleted at the time of the backup may be in use again, so its retention
     * period restarts; the annotation makes the controller keep the snapshots that were taken since.
     */
    private static ObjectNode protect(ObjectNode volume, Instant now) {
        String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
        volume.withObject("/metadata/annotations").put(RestoredVolume.ANNOTATION, time);
        volume.withObject("/spec").put("purge", false);
        if (!volume.at("/status/deletedAt").asText().isEmpty()) {
            volume.withObject("/status").put("deletedAt", time);
        }
        return volume;
    }
}
