// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import java.util.Optional;
import net.statemesh.node.container.Resolver;

/** What the network does for a pod. */
public interface PodNetwork {
    /** Where it looks up names. */
    Resolver resolver(Pod pod);

    /** Why the pod must not run on this node's network; empty when nothing is known against it. */
    default Optional<String> refusal(Pod pod) {
        return Optional.empty();
    }

    /** Called before a sandbox or a container of the pod is created. Throws if the pod must not start now. */
    default void requireAllowed(Pod pod) {}

    /** Whether containers must run without {@code NET_RAW}, because nothing would stop packets with a forged source address. */
    default boolean forbidsRawSockets() {
        return false;
    }

    /** It has an address, and no container of it runs yet. */
    void connected(Pod pod, String sandboxId);

    /** The variables that tell it of Services. */
    default Map<String, String> serviceLinks(Pod pod) {
        return Map.of();
    }
}
