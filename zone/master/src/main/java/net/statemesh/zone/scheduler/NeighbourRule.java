// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import net.statemesh.api.application.Domain;
import org.jspecify.annotations.Nullable;

/**
 * A pod affinity or anti-affinity rule.
 *
 * @param application the target as {@code project/name}, or the selection's name
 * @param selection the target pods, if they are not an application's replicas
 * @param required whether the rule is a filter rather than a preference
 */
record NeighbourRule(
        String application,
        Domain within,
        boolean required,
        @Nullable Selection selection) {
    NeighbourRule(String application, Domain within, boolean required) {
        this(application, within, required, null);
    }

    /** Returns whether the rule's target includes the pod itself. */
    boolean isAbout(PodRequest pod) {
        return selection == null ? application.equals(pod.application()) : selection.has(pod.key(), pod.labels());
    }

    String shortName() {
        return application.substring(application.indexOf('/') + 1);
    }
}
