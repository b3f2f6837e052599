// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Quantities;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.api.volume.VolumeSpec;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.storage.mount.CsiDriver;
import net.statemesh.storage.wire.Json;
import org.jspecify.annotations.Nullable;

/**
 * Binds a claim to its volume through a PersistentVolume, so that any kubelet can mount it. The caller checks that the
 * claim may have the volume.
 */
record Binding(ZoneObjects objects) {
    private static final String STORAGE = "storage";
    private static final String BOUND = "Bound";

    /** Annotation of a PersistentVolume: a copy of {@code spec.backup}, which outlives the Volume object. */
    private static final String BACKUP = ApiGroup.GROUP + "/backup";

    static Optional<VolumeSpec.Backup> backupOf(PersistentVolume volume) {
        return Optional.ofNullable(volume.getMetadata().getAnnotations().get(BACKUP))
                .map(json -> Json.read(json.getBytes(StandardCharsets.UTF_8), VolumeSpec.Backup.class));
    }

    void bind(PersistentVolumeClaim claim, VolumeState state, VolumeSpec.@Nullable Backup backup) {
        Map<String, Quantity> capacity = Map.of(STORAGE, Quantities.ofBytes(state.sizeBytes()));
        Optional<PersistentVolume> present = objects.persistent(state.id());
        // A volume that is undeleted keeps its class.
        String className = Optional.ofNullable(claim.getSpec().getStorageClassName())
                .or(() -> present.map(volume -> volume.getSpec().getStorageClassName()))
                .or(() ->
                        objects.classOf(claim).map(found -> found.getMetadata().getName()))
                .orElse(null);
        PersistentVolume wanted = present.orElseGet(() -> blank(state.id()))
                .edit()
                .editMetadata()
                .removeFromAnnotations(BACKUP)
                .addToAnnotations(
                        backup == null
                                ? Map.of()
                                : Map.of(BACKUP, new String(Json.bytes(backup), StandardCharsets.UTF_8)))
                .endMetadata()
                .editSpec()
                .withCapacity(capacity)
                .withAccessModes(accessModes(claim))
                .withStorageClassName(className)
                .withNewClaimRef()
                .withApiVersion("v1")
                .withKind(claim.getKind())
                .withNamespace(claim.getMetadata().getNamespace())
                .withName(claim.getMetadata().getName())
                .withUid(claim.getMetadata().getUid())
                .endClaimRef()
                .endSpec()
                .build();
        setPhase(present.isEmpty() ? objects.client.resource(wanted).create() : update(present.get(), wanted), BOUND);

        PersistentVolumeClaim named = update(
                claim,
                claim.edit()
                        .editMetadata()
                        .addToAnnotations(
                                VolumeNames.COPIES_ON,
                                String.join(",", state.copies().placed()))
                        .removeFromAnnotations(VolumeNames.WAITS_FOR)
                        .endMetadata()
                        .editSpec()
                        .withVolumeName(state.id())
                        .withStorageClassName(className)
                        .endSpec()
                        .build());
        // The kube-controller-manager copies the volume's modes into this status, and would revert any other value
        // endlessly.
        updateStatus(
                named,
                named.edit()
                        .editOrNewStatus()
                        .withPhase(BOUND)
                        .withCapacity(capacity)
                        .withAccessModes(wanted.getSpec().getAccessModes())
                        .endStatus()
                        .build());
    }

    /**
     * Lists ReadWriteMany first for a migratable claim. A kubelet passes the first mode to the driver, which then lets
     * a second node stand by. Only one node ever writes.
     */
    private static List<String> accessModes(PersistentVolumeClaim claim) {
        List<String> claimed = claim.getSpec().getAccessModes();
        return claim.getMetadata().getAnnotations().containsKey(VolumeNames.MIGRATABLE)
                        && claimed.equals(List.of("ReadWriteOnce"))
                ? List.of("ReadWriteMany", "ReadWriteOnce")
                : claimed;
    }

    void explain(PersistentVolumeClaim claim, String why) {
        update(
                claim,
                claim.edit()
                        .editMetadata()
                        .addToAnnotations(VolumeNames.WAITS_FOR, why)
                        .endMetadata()
                        .build());
    }

    void release(String volume) {
        objects.persistent(volume).ifPresent(present -> setPhase(present, "Released"));
    }

    /** Uses the policy Retain, because the controller decides when to delete data. */
    private static PersistentVolume blank(String volume) {
        return new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName(volume)
                .endMetadata()
                .withNewSpec()
                .withPersistentVolumeReclaimPolicy("Retain")
                .withVolumeMode("Filesystem")
                .withNewCsi()
                .withDriver(CsiDriver.NAME)
                .withVolumeHandle(volume)
                .withFsType("xfs")
                .withNewNodeStageSecretRef(volume, VolumeNames.KEY_NAMESPACE)
                .endCsi()
                .endSpec()
                .build();
    }

    void setPhase(PersistentVolume volume, String phase) {
        updateStatus(
                volume,
                volume.edit().editOrNewStatus().withPhase(phase).endStatus().build());
    }

    <T extends HasMetadata> T update(T present, T wanted) {
        return wanted.equals(present)
                ? present
                : objects.client.resource(wanted).update();
    }

    <T extends HasMetadata> void updateStatus(T present, T wanted) {
        if (!wanted.equals(present)) {
            objects.client.resource(wanted).updateStatus();
        }
    }
}
