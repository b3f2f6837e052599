// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.stateful;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.kube.NodeApi;

/** Keeps a node from starting a pod of a StatefulSet that the zone has replaced while the node was disconnected. */
public final class StatefulPods {
    /** Every pod of a StatefulSet has this label, and so does its sandbox. */
    public static final String LABEL = "statefulset.kubernetes.io/pod-name";

    private StatefulPods() {}

    /**
     * Throws if the pod belongs to a StatefulSet and the API server does not confirm that it exists. A watch could be
     * out of date.
     */
    public static void requireCurrent(Pod pod, NodeApi api) {
        try {
            if (pod.getMetadata().getLabels().containsKey(LABEL) && !api.exists(pod)) {
                throw refusal("this pod of a StatefulSet has been deleted.");
            }
        } catch (KubernetesClientException e) {
            throw refusal(
                    "this pod of a StatefulSet may have been replaced, and cannot start until the API server confirms it: "
                            + e.getMessage());
        }
    }

    private static StateMeshException refusal(String sentence) {
        return new StateMeshException(NodeErrors.NETWORK, sentence);
    }
}
