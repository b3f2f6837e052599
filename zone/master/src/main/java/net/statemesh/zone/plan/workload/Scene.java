// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import net.statemesh.api.node.NodeLife;
import net.statemesh.api.node.Seat;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.zone.plan.Conditions;

/**
 * Everything that the planner of one workload looks at. The stock has all that any master wrote; what others wrote may be missing.
 *
 * @param nodes what each node is now, by name
 * @param fenced whether a dead node has certainly let go of what only one node may hold
 * @param drainedBy who wants this workload's pods moved away from a node now; empty: nobody
 * @param refusal what the API server said when it refused to make something for this workload just now; empty when it did not
 */
public record Scene(
        Stock stock,
        Function<String, NodeLife> nodes,
        Predicate<String> fenced,
        Function<String, Optional<String>> drainedBy,
        Function<Node, Seat> seats,
        String refusal,
        Instant now) {

    /** The project whose namespace an object is in. */
    public Optional<ProjectSpec> project(HasMetadata object) {
        return stock.find(Project.class, "", object.getMetadata().getNamespace())
                .map(project -> Objects.requireNonNullElseGet(project.getSpec(), () -> ProjectSpec.ownedBy(null)));
    }

    /** Now, as Kubernetes writes times. */
    public String timestamp() {
        return Conditions.timestamp(now);
    }
}
