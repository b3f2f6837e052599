// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import net.statemesh.api.application.Domain;
import org.jspecify.annotations.Nullable;

/**
 * A topology spread constraint.
 *
 * @param maxSkew how many more replicas a domain may have than the emptiest one
 * @param selection the pods to count instead of the application's replicas
 * @param required whether the rule is a filter rather than a preference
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
