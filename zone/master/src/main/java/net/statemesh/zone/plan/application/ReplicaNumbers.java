// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;

/**
 * Numbers each new replica one above the highest existing number. Two masters that see the same replicas therefore
 * choose the same name, and the API server creates the pod once. A number is reused once its replica and all later ones
 * are gone.
 */
final class ReplicaNumbers {
    private static final int NONE = -1;

    private int last;

    /** Starts from all pods of the application, including finished ones. */
    ReplicaNumbers(Collection<Pod> replicas) {
        last = replicas.stream()
                .map(pod -> pod.getMetadata().getName())
                .mapToInt(ReplicaNumbers::number)
                .max()
                .orElse(NONE);
    }

    int next() {
        return ++last;
    }

    /** Ignores names without a number, which the master did not choose. */
    private static int number(String name) {
        String end = name.substring(name.lastIndexOf('-') + 1);
        return end.matches("\\d{1,9}") ? Integer.parseInt(end) : NONE;
    }
}
