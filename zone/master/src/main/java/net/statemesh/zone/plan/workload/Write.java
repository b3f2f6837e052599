// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;

/**
 * One step of a plan. Steps are taken in order and the first that fails ends the plan, so each may rely on those before it. A step about an object that
 * was seen fails when that has changed since.
 */
public sealed interface Write {
    /** Makes an object; fails when its name is taken. */
    record Create(HasMetadata object) implements Write {}

    /** Changes metadata or spec. */
    record Update(HasMetadata seen, HasMetadata wanted) implements Write {}

    /** Changes the status alone. */
    record Status(HasMetadata seen, HasMetadata wanted) implements Write {}

    /** Sets the number of replicas through the subresource {@code scale}. */
    record Resize(HasMetadata seen, int replicas) implements Write {}

    /** Deletes an object, and in the background what it owns. */
    record Delete(HasMetadata seen, Manner manner) implements Write {}

    /** Writes nothing, but asks the API server itself whether the object is still as it was seen. */
    record Confirm(HasMetadata seen) implements Write {}

    /** Records an Event of the workload: about the step before it, or about a state, which is not told again while it lasts. */
    record Tell(Note note) implements Write {}

    /** How an object is deleted. */
    enum Manner {
        /** With the time to end that it asks for. */
        GRACEFULLY,
        /** The same, for an object that an earlier step has changed: only its uid must be as seen. */
        AFTER_A_CHANGE,
        /** A pod whose end no agent would confirm. */
        AT_ONCE,
        /** A pod, if its disruption budget allows it. */
        BY_EVICTION
    }
}
