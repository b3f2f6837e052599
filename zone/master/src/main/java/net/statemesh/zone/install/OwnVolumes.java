// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.volume.VolumeNames;

/** Lists and purges the volumes of StateMesh's storage, including deleted ones, before that storage is uninstalled. */
public record OwnVolumes(KubernetesClient administrator) {
    /** Returns display names of the form {@code volume project/name}. */
    public List<String> spoken() {
        return all().stream().map(OwnVolumes::spoken).toList();
    }

    private static String spoken(PersistentVolume volume) {
        ObjectReference claim = volume.getSpec().getClaimRef();
        return "volume "
                + (claim == null ? volume.getMetadata().getName() : claim.getNamespace() + "/" + claim.getName());
    }

    List<PersistentVolume> all() {
        return administrator.persistentVolumes().list().getItems().stream()
                .filter(VolumeNames::isOwn)
                .toList();
    }

    /**
     * Deletes the claims, and has the controller destroy all volumes once they are unmounted. The storage services must
     * still run.
     *
     * @return the volumes that remain after the timeout
     */
    List<String> purge(Duration timeout) {
        var volumes =
                administrator.resources(net.statemesh.api.volume.Volume.class).inAnyNamespace();
        volumes.resources()
                .forEach(
                        volume -> volume.patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": {\"purge\": true}}"));
        List<String> ids =
                all().stream().map(volume -> volume.getMetadata().getName()).toList();
        administrator.persistentVolumeClaims().inAnyNamespace().list().getItems().stream()
                .filter(claim -> ids.contains(claim.getSpec().getVolumeName())
                        || claim.getMetadata().getAnnotations().containsKey(VolumeNames.WAITS_FOR))
                .forEach(this::delete);
        boolean areGone = volumes.informOnCondition(List::isEmpty)
                .orTimeout(timeout.toMillis(), TimeUnit.MILLISECONDS)
                .handle((_, failure) -> failure == null)
                .join();
        if (!areGone) {
            return spoken();
        }
        all().forEach(ofDeletedProject ->
                administrator.resource(ofDeletedProject).delete());
        return List.of();
    }

    /** Also deletes the finished pods that name the claim, which would block its deletion forever. */
    private void delete(PersistentVolumeClaim claim) {
        administrator.resource(claim).delete();
        administrator.pods().inNamespace(claim.getMetadata().getNamespace()).list().getItems().stream()
                .filter(StatusConditions::isFinished)
                .filter(pod -> pod.getSpec().getVolumes().stream()
                        .map(volume -> volume.getPersistentVolumeClaim())
                        .anyMatch(named -> named != null
                                && named.getClaimName()
                                        .equals(claim.getMetadata().getName())))
                .forEach(pod -> administrator.resource(pod).delete());
    }
}
