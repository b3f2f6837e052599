// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import java.time.Duration;
import java.util.List;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.run.Run;
import org.jspecify.annotations.Nullable;

/**
 * The result of planning an application.
 *
 * @param releases applied first, in order
 * @param rollsBack whether the spec is being replaced, so that pods and status wait for the next pass
 * @param recheckAfter when to plan again without a change, or null for never
 * @param runs the runs to create
 */
public record Plan(
        List<Action> actions,
        List<ReleaseAction> releases,
        boolean rollsBack,
        ApplicationStatus status,
        @Nullable Duration recheckAfter,
        List<Run> runs) {
    public Plan(
            List<Action> actions,
            List<ReleaseAction> releases,
            boolean rollsBack,
            ApplicationStatus status,
            @Nullable Duration recheckAfter) {
        this(actions, releases, rollsBack, status, recheckAfter, List.of());
    }
}
