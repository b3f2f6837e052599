// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import net.statemesh.api.application.Domain;
import org.jspecify.annotations.Nullable;

/**
 * The pod goes where replicas of an application are, or where they are not.
 *
 * @param application {@code project/name}
 * @param selection the pods that count in place of an application's replicas; then {@code application} is its name
 * @param required whether the pod waits rather than break the rule
 */
record NeighbourRule(
        String application,
        Domain within,
        boolean required,
        @Nullable Selection selection) {
    NeighbourRule(String application, Domain within, boolean required) {
        this(application, within, required, null);
    }

    /** Whether the pod is itself one of those that the rule is about. */
    boolean isAbout(PodRequest pod) {
        return selection == null ? application.equals(pod.application()) : selection.has(pod.key(), pod.labels());
    }

    /** Name without the project, for people. */
    String shortName() {
        return application.substring(application.indexOf('/') + 1);
    }
}
