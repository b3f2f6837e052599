// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import net.statemesh.api.application.Domain;
import org.jspecify.annotations.Nullable;

/**
 * Replicas of the pod's application are spread over domains.
 *
 * @param maxSkew replicas that a domain may have above the one with fewest
 * @param selection the pods that count in place of the application's replicas
 * @param required whether the pod waits rather than break the rule
 */
record SpreadRule(
        Domain across,
        int maxSkew,
        boolean required,
        @Nullable Selection selection) {
    SpreadRule(Domain across, int maxSkew, boolean required) {
        this(across, maxSkew, required, null);
    }
}
