// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceAccountTokenProjection;
import java.util.Map;
import java.util.Optional;
import net.statemesh.node.container.References;

/** The {@link References} of one pod. */
record PodReferences(NodeServices node, Pod pod) implements References {

    @Override
    public Optional<Map<String, byte[]>> configMap(String name) {
        return objects().configMap(name);
    }

    @Override
    public Optional<Map<String, byte[]>> secret(String name) {
        return objects().secret(name);
    }

    @Override
    public Optional<String> token(ServiceAccountTokenProjection wanted) {
        return node.tokens().of(pod, wanted);
    }

    @Override
    public Map<String, String> serviceLinks() {
        return node.network().serviceLinks(pod);
    }

    private References objects() {
        return new ApiReferences(node.api(), node.known(), pod.getMetadata().getNamespace());
    }
}
