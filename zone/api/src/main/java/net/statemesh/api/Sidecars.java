// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/** Handles Kubernetes sidecar containers: init containers with {@code restartPolicy: Always}. */
public final class Sidecars {
    private Sidecars() {}

    public static boolean isSidecar(Container init) {
        return "Always".equals(init.getRestartPolicy());
    }

    /**
     * Returns a pod's peak use of a resource. This is the larger of two sums: all containers with all sidecars, and any
     * one init container with the sidecars that start before it.
     *
     * @param own returns one container's amount
     */
    public static <T> T mostAtOneTime(
            PodSpec spec, Function<Container, T> own, T nothing, BinaryOperator<T> plus, BinaryOperator<T> max) {
        T sidecars = nothing;
        T starting = nothing;
        for (Container init : spec.getInitContainers()) {
            T together = plus.apply(sidecars, own.apply(init));
            starting = max.apply(starting, together);
            if (isSidecar(init)) {
                sidecars = together;
            }
        }
        T running = spec.getContainers().stream().map(own).reduce(sidecars, plus);
        return max.apply(starting, running);
    }
}
