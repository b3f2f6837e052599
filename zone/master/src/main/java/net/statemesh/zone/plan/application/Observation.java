// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.Release;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.run.Run;
import net.statemesh.api.validation.Violation;

/**
 * Everything that the planner looks at.
 *
 * @param id of the application, given once
 * @param pods all pods that the application owns, also ended ones
 * @param releases all releases that the application owns, in any order
 * @param runs those that the master has started for it
 * @param violations why the spec cannot be accepted; empty when it can
 * @param nodes what each node is now, by name
 * @param drainedBy who wants all replicas moved away from the node of this name; empty: nobody
 * @param refusal what the API server said when it refused a replica just now; empty when it did not
 * @param actor who acts, for conditions
 * @param watchingSince when this master began to look: what happened before, it cannot judge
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
        String refusal,
        String actor,
        Instant watchingSince,
        Instant now,
        List<Run> runs) {
    /** Of an application without runs. */
    public Observation(
            Application application,
            String id,
            List<Pod> pods,
            List<Release> releases,
            ZoneSettings zone,
            List<Violation> violations,
            Allowance allowance,
            Function<String, NodeLife> nodes,
            Function<String, Optional<String>> drainedBy,
            String refusal,
            String actor,
            Instant watchingSince,
            Instant now) {
        this(
                application,
                id,
                pods,
                releases,
                zone,
                violations,
                allowance,
                nodes,
                drainedBy,
                refusal,
                actor,
                watchingSince,
                now,
                List.of());
    }

    /** As if the application had the spec of this release. */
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
                refusal,
                actor,
                watchingSince,
                now,
                runs);
    }
}
