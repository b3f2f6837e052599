// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.Release;
import net.statemesh.api.billing.Pause;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.run.Run;
import net.statemesh.api.validation.Violation;

/**
 * The complete input of the application planner.
 *
 * @param pods all pods that the application owns, including finished ones
 * @param releases its releases, in any order
 * @param runs the runs that the master started for it
 * @param violations why the spec is invalid
 * @param drainedBy returns the actor that drains a node, if any
 * @param isVouched whether the zone's administrator vouches for a node
 * @param refusal the API server's message if it has just rejected a pod, or else empty
 * @param actor the actor in conditions
 * @param watchingSince when this master started observing; earlier time does not count towards deadlines
 */
public record Observation(
        Application application,
        String id,
        List<Pod> pods,
        List<Release> releases,
        ZoneSettings zone,
        List<Violation> violations,
        Allowance allowance,
        Function<String, NodeLife> nodes,
        Function<String, Optional<String>> drainedBy,
        Predicate<String> isVouched,
        String refusal,
        String actor,
        Instant watchingSince,
        Instant now,
        List<Run> runs) {
    /** Returns whether the API server has just rejected a pod for a quota, other than one that pauses the project. */
    boolean isRefusedByQuota() {
        return refusal.contains("exceeded quota") && Pause.inRefusal(refusal).isEmpty();
    }

    /**
     * Returns this observation with the release's spec, but the current operational fields, such as the replica count.
     */
    Observation at(Release release) {
        Application earlier = new Application();
        earlier.setMetadata(application.getMetadata());
        earlier.setSpec(release.getSpec().template().operatedAs(application.getSpec()));
        earlier.setStatus(application.getStatus());
        return new Observation(
                earlier,
                id,
                pods,
                releases,
                zone,
                violations,
                allowance,
                nodes,
                drainedBy,
                isVouched,
                refusal,
                actor,
                watchingSince,
                now,
                runs);
    }
}
