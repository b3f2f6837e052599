// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import net.statemesh.node.container.Resolver;

/** What the network does for a pod. */
public interface PodNetwork {
    /** Where it looks up names. */
    Resolver resolver(Pod pod);

    /** It has an address, and no container of it runs yet. */
    void connected(Pod pod, String sandboxId);

    /** The variables that tell it of Services. */
    default Map<String, String> serviceLinks(Pod pod) {
        return Map.of();
    }
}
