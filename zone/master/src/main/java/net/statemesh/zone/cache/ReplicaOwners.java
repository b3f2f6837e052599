// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.cache;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import net.statemesh.api.Labels;
import net.statemesh.zone.plan.workload.Metadata;

/** Which of the master's controllers replaces a pod whose node is dead, drained or expelled. */
public enum ReplicaOwners {
    /** On somebody's Kubernetes, whose own controllers see to the rest. */
    APPLICATIONS,
    /** On the own engine. */
    APPLICATIONS_AND_WORKLOADS;

    /** An application by its name, a workload as {@link WorkloadKey#asOwner}; empty when nobody does. */
    public Optional<ObjectKey> of(Pod pod) {
        String application = Metadata.labels(pod).get(Labels.APPLICATION);
        if (application != null) {
            return Optional.of(new ObjectKey(pod.getMetadata().getNamespace(), application));
        }
        return this == APPLICATIONS
                ? Optional.empty()
                : WorkloadKey.above(pod)
                        .filter(key -> key.kind().movesItsPods())
                        .map(WorkloadKey::asOwner);
    }
}
