// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.stream.Stream;
import net.statemesh.api.node.Seat;
import net.statemesh.api.project.Profile;

/** What a node is to pods that are meant for every node, by the filters that the scheduler asks when one of them comes. */
public final class Suitability {
    /** What is to become of such a pod on a node. */
    public enum Finding {
        WANTED,
        /** No new one can come now; one that is there stays. */
        TOLERATED,
        UNWANTED
    }

    private final Demands demands;

    public Suitability(Pod pod, Profile profile) {
        this.demands = PlacementRules.of(pod).demands(profile);
    }

    public Finding of(Node node, Seat seat) {
        NodeFacts facts = NodeFacts.of(node, seat);
        boolean belongs = Stream.<NodeFilter.Check>of(
                        RequirementFilters::selector,
                        RequirementFilters::affinity,
                        IsolationFilters::project,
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
