// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.application;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeNodeAffinity;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Optional;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.zone.plan.application.MountBlueprint;

/** Steers a new pod towards the nodes that can serve one of its volumes. */
public final class VolumeTopology {
    private VolumeTopology() {}

    /**
     * Prefers the nodes with replicas of a StateMesh volume, and requires the node affinity of any other volume.
     * Changes the pod.
     */
    public static void steer(KubernetesClient client, Pod pod, PersistentVolumeClaim claim) {
        String copiesOn = claim.getMetadata().getAnnotations().get(VolumeNames.COPIES_ON);
        if (copiesOn != null) {
            pod.getMetadata()
                    .getAnnotations()
                    .merge(VolumeNames.COPIES_ON, copiesOn, (some, more) -> some + "," + more);
            return;
        }
        Optional.ofNullable(claim.getSpec().getVolumeName())
                .map(name -> client.persistentVolumes().withName(name).get())
                .map(volume -> volume.getSpec().getNodeAffinity())
                .map(VolumeNodeAffinity::getRequired)
                .ifPresent(reach -> pod.setSpec(MountBlueprint.confined(pod.getSpec(), reach.getNodeSelectorTerms())));
    }
}
