// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.cri;

/** The labels and annotations with which the agent identifies its pods in the runtime. */
public final class Labels {
    public static final String POD_UID = "io.kubernetes.pod.uid";
    public static final String POD_NAME = "io.kubernetes.pod.name";
    public static final String POD_NAMESPACE = "io.kubernetes.pod.namespace";
    public static final String CONTAINER_NAME = "io.kubernetes.container.name";
    /** The number of consecutive quick exits before this container, which determines the restart backoff. */
    public static final String RESTART_STEP = "statemesh.net/restart-step";

    /** The image in the pod's spec when the container was created. */
    public static final String IMAGE = "statemesh.net/image";

    private Labels() {}
}
