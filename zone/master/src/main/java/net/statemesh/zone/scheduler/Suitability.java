// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.stream.Stream;
import net.statemesh.api.node.Seat;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.project.Profile;

/**
 * Applies some of the scheduler's node filters to decide which nodes should run a DaemonSet's pod. The scheduler may
 * still refuse the pod there.
 */
public final class Suitability {
    /** Whether a node should run the pod. */
    public enum Finding {
        WANTED,
        /** An existing pod stays, but no new one is created. */
        TOLERATED,
        UNWANTED
    }

    private final Demands demands;

    public Suitability(Pod pod, Profile profile) {
        this(pod, profile, TrustTier.VOUCHED);
    }

    public Suitability(Pod pod, Profile profile, TrustTier ofProject) {
        this.demands = PlacementRules.of(pod).demands(profile, ofProject);
    }

    /** {@code seat} is the node's election status. An expelled node, such as a jailed one, must run no pod. */
    public Finding of(Node node, Seat seat) {
        NodeFacts facts = NodeFacts.of(node, seat);
        boolean belongs = Stream.<NodeFilter.Check>of(
                        RequirementFilters::selector,
                        RequirementFilters::affinity,
                        IsolationFilters::project,
                        IsolationFilters::trust,
                        IsolationFilters::profile)
                .allMatch(check -> check.refuse(demands, facts) == null);
        if (!belongs || seat.state().isExpelled() || NodeFilters.expels(demands, facts)) {
            return Finding.UNWANTED;
        }
        boolean open = Stream.<NodeFilter.Check>of(NodeFilters::ready, NodeFilters::elected, NodeFilters::tolerated)
                .allMatch(check -> check.refuse(demands, facts) == null);
        return open ? Finding.WANTED : Finding.TOLERATED;
    }
}
