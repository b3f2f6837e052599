// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.deployment;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.RollingUpdateDeployment;
import net.statemesh.zone.plan.workload.Counts;

/**
 * The limits of a Deployment's rollout.
 *
 * @param most the maximum number of pods
 * @param leastAvailable the minimum number of available pods
 */
record Bounds(int desired, int most, int leastAvailable) {
    static Bounds of(Deployment deployment) {
        int desired = Counts.of(deployment.getSpec().getReplicas());
        if (desired == 0 || DeploymentPlanner.recreates(deployment)) {
            return new Bounds(desired, desired, desired);
        }
        RollingUpdateDeployment rolling = deployment.getSpec().getStrategy().getRollingUpdate();
        int surge = Counts.roundedUp(rolling.getMaxSurge(), desired, 0);
        int unavailable = Counts.roundedDown(rolling.getMaxUnavailable(), desired, 0);
        // Both percentages can round to zero, which would block the rollout.
        int maxUnavailable = surge == 0 ? Math.max(1, unavailable) : unavailable;
        return new Bounds(desired, Counts.bounded((long) desired + surge), Math.max(0, desired - maxUnavailable));
    }
}
