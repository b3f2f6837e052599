// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.kube.embedded.schema.Schema;
import net.statemesh.kube.embedded.status.Cause;

/**
 * The defaulting and validation hooks of one kind. Instances may be shared between threads.
 *
 * <p>A write may call {@link #normalize} and {@link #fillIn} several times, the last time after the prepare hook, so
 * both must be idempotent. These hooks may modify the new object, which may still be invalid, but never {@code before}.
 * Validation comes last and must not modify its input, which may be a stored object.
 */
public interface KindRules {
    /** Converts a client's object to its canonical form, before defaulting. */
    default void normalize(ObjectNode object, Schema schema) {}

    /**
     * Whether {@code metadata.generation} counts the changes that {@link #isNewGeneration} sees. Pods, NetworkPolicies,
     * CRDs and custom resources count theirs without this hook.
     */
    default boolean countsGenerations() {
        return false;
    }

    default boolean isNewGeneration(ObjectNode next, ObjectNode before) {
        return !next.path("spec").equals(before.path("spec"));
    }

    /** Applies the defaults that the schema cannot express, on create and update. */
    default void fillIn(ObjectNode object) {}

    /** Sets the fields that the server controls in a new object. */
    default void prepareCreate(ObjectNode object) {}

    /** Carries over the fields that an update may not change. */
    default void prepareUpdate(ObjectNode next, ObjectNode before) {}

    /** Whether a write of the status subresource may change labels too. */
    default boolean statusChangesLabels() {
        return true;
    }

    /** Returns warnings for the client about an accepted object. */
    default List<String> warnings(ObjectNode object) {
        return List.of();
    }

    default void validate(ObjectNode object, List<Cause> causes) {}

    /** Called after {@link #validate} for a new object only. */
    default void validateCreate(ObjectNode object, List<Cause> causes) {}

    default void validateUpdate(ObjectNode next, ObjectNode before, List<Cause> causes) {}
}
