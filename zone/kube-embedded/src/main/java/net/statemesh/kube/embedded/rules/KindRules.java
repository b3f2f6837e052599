// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.kube.embedded.schema.Schema;
import net.statemesh.kube.embedded.status.Cause;

/** What is special about a kind. Every method works on a private tree. */
public interface KindRules {
    /** Brings what a client sent into the form in which it is stored, before any default is filled in. */
    default void normalize(ObjectNode object, Schema schema) {}

    /** Whether {@code metadata.generation} counts the changes that {@link #isNewGeneration} sees. */
    default boolean countsGenerations() {
        return false;
    }

    default boolean isNewGeneration(ObjectNode next, ObjectNode before) {
        return !next.path("spec").equals(before.path("spec"));
    }

    /** Fields that Kubernetes fills in beyond the constant defaults of the schema; called on create and on update. */
    default void fillIn(ObjectNode object) {}

    /** Resets what a creator may not set. */
    default void prepareCreate(ObjectNode object) {}

    /** Carries over what an update may not touch. */
    default void prepareUpdate(ObjectNode next, ObjectNode before) {}

    /** Whether a write of the status subresource may change labels too. */
    default boolean statusChangesLabels() {
        return true;
    }

    /** What whoever writes the object should know, though it is accepted. */
    default List<String> warnings(ObjectNode object) {
        return List.of();
    }

    default void validate(ObjectNode object, List<Cause> causes) {}

    /** Called after {@link #validate} for a new object only. */
    default void validateCreate(ObjectNode object, List<Cause> causes) {}

    default void validateUpdate(ObjectNode next, ObjectNode before, List<Cause> causes) {}
}
