// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.Pod;

/** An action on one of an application's pods. */
public sealed interface Action {
    /** Returns the Event's {@link net.statemesh.api.Reason}. */
    String reason();

    record Create(Pod pod, String reason) implements Action {}

    /** Stops new requests to the pod with this UID, before its deletion. */
    record Drain(String name, String uid, String reason, String message) implements Action {}

    /**
     * Deletes the pod with this name and UID.
     *
     * @param nobodyLeftToEndIt whether to force the deletion because the node cannot confirm it; a returning
     *     agent stops pods that are not in the API
     */
    record End(String name, String uid, boolean nobodyLeftToEndIt, String reason, String message) implements Action {}
}
