// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.node;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Locale;

/** How a pod is separated from its node, from the weakest to the strongest. */
public enum Isolation {
    NONE,
    USER_NAMESPACE,
    SANDBOX;

    /** The RuntimeClass of the sandbox. */
    public static final String RUNTIME_CLASS = "gvisor";

    public static Isolation of(Pod pod) {
        if (RUNTIME_CLASS.equals(pod.getSpec().getRuntimeClassName())) {
            return SANDBOX;
        }
        return Boolean.FALSE.equals(pod.getSpec().getHostUsers()) ? USER_NAMESPACE : NONE;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
