// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;

/**
 * One step of a plan. Steps run in order and stop at the first failure, so each may rely on the earlier ones. A step
 * fails if its object has changed since it was seen, except with {@link Manner#AFTER_A_CHANGE}.
 */
public sealed interface Write {
    /** Creates an object, and fails if its name is taken. */
    record Create(HasMetadata object) implements Write {}

    /** Changes metadata or spec. */
    record Update(HasMetadata seen, HasMetadata wanted) implements Write {}

    /** Changes only the status. */
    record Status(HasMetadata seen, HasMetadata wanted) implements Write {}

    /** Sets the number of replicas through the subresource {@code scale}. */
    record Resize(HasMetadata seen, int replicas) implements Write {}

    record Delete(HasMetadata seen, Manner manner) implements Write {}

    /** Checks with the API server that the object is unchanged. */
    record Confirm(HasMetadata seen) implements Write {}

    /** Records an Event about the previous step, or once about a lasting state. */
    record Tell(Note note) implements Write {}

    enum Manner {
        /** With the object's own grace period. Its dependents follow in the background. */
        GRACEFULLY,
        /** Gracefully, but checking only the UID, because an earlier step changed the object. */
        AFTER_A_CHANGE,
        /** By force, for a pod whose node cannot confirm its termination. */
        AT_ONCE,
        /** Through the eviction API, which honours disruption budgets. */
        BY_EVICTION
    }
}
