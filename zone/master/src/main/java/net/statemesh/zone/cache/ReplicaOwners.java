// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.cache;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Optional;
import net.statemesh.api.Labels;
import net.statemesh.zone.plan.workload.Metadata;

/** The kinds of owners whose pods the master replaces when their node is dead, drained or no longer elected. */
public enum ReplicaOwners {
    /** In an existing cluster, whose controllers handle the other pods. */
    APPLICATIONS,
    /** In a zone whose master runs Kubernetes workloads. */
    APPLICATIONS_AND_WORKLOADS;

    /**
     * Returns the key of the pod's application or its {@link WorkloadKey#asOwner}, or empty for other owners. The pod
     * of an application's run also gets the application's key, although it is never replaced.
     */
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
