// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import java.util.Optional;
import net.statemesh.node.container.Resolver;

/** The networking operations that pod workers need. Many threads call them concurrently. */
public interface PodNetwork {
    Resolver resolver(Pod pod);

    /** Returns why the pod must not run on this node's network, if a reason is known. */
    default Optional<String> refusal(Pod pod) {
        return Optional.empty();
    }

    /** Called before a sandbox or a container of the pod is created. Throws if the pod must not start now. */
    default void requireAllowed(Pod pod) {}

    /**
     * Whether containers must run without {@code NET_RAW}, because nothing would stop packets with a forged source
     * address.
     */
    default boolean forbidsRawSockets() {
        return false;
    }

    /**
     * Called after a new sandbox has an address, and before any container runs in it. If it throws, the sandbox is
     * stopped.
     */
    void connected(Pod pod, String sandboxId);

    /** Returns the pod's environment variables for Services. */
    default Map<String, String> serviceLinks(Pod pod) {
        return Map.of();
    }
}
