// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.member;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.api.NodeAgent;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.node.NodeLife;

/**
 * Which members there should be: one beside each kubelet that is not StateMesh's own agent. Another image comes to one node after the
 * other, the next when the one before is heard again, so that a bad one silences one member and not all.
 */
public final class MemberPlan {
    /** A pod that its kubelet has given up is replaced no sooner, lest the two fight. */
    public static final Duration PAUSE = Duration.ofMinutes(1);

    /** What is to be done now; what else there is comes when this shows. */
    public sealed interface Step {
        /** Make it, with account and binding. */
        record Place(Pod pod) implements Step {}

        /** End it; another one follows. */
        record Replace(Pod pod) implements Step {}

        /** End it, with account and binding: no kubelet of the zone needs it. */
        record Remove(Pod pod) implements Step {}
    }

    private final String image;
    private final Map<String, Pod> present = new HashMap<>();
    private final List<Step> steps = new ArrayList<>();
    private final List<Pod> outdated = new ArrayList<>();
    private boolean unsettled;

    private MemberPlan(String image, Collection<Pod> members) {
        this.image = image;
        members.forEach(pod -> present.put(pod.getMetadata().getName(), pod));
    }

    /**
     * The same input gives the same steps.
     *
     * @param members pods labelled {@link MemberObjects#COMPONENT}
     */
    public static List<Step> next(String image, Collection<Node> nodes, Collection<Pod> members, Instant now) {
        MemberPlan plan = new MemberPlan(image, members);
        nodes.stream()
                .filter(node -> !NodeAgent.kubelet(node).isEmpty() && !NodeAgent.runs(node))
                .forEach(node -> NodeAgent.address(node).ifPresent(address -> plan.look(node, address, now)));
        plan.present.values().stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .forEach(pod -> plan.steps.add(new Step.Remove(pod)));
        if (!plan.unsettled) {
            plan.outdated.stream().findFirst().ifPresent(pod -> plan.steps.add(new Step.Replace(pod)));
        }
        return List.copyOf(plan.steps);
    }

    private void look(Node node, NodeAgent.Address address, Instant now) {
        Pod wanted = MemberObjects.pod(node, address, image);
        Pod pod = present.remove(wanted.getMetadata().getName());
        boolean works = pod != null && StatusConditions.isReady(pod) && NodeLife.isHeard(node);
        if (pod == null) {
            steps.add(new Step.Place(wanted));
            unsettled |= isThere(node);
        } else if (pod.getMetadata().getDeletionTimestamp() != null) {
            unsettled |= isThere(node);
        } else if (StatusConditions.isFinished(pod)) {
            if (!now.isBefore(
                    Instant.parse(pod.getMetadata().getCreationTimestamp()).plus(PAUSE))) {
                steps.add(new Step.Replace(pod));
            }
        } else if (isCurrent(pod, wanted)) {
            unsettled |= isThere(node) && !works;
        } else if (works) {
            outdated.add(pod);
        } else {
            // it has nothing to lose
            steps.add(new Step.Replace(pod));
        }
    }

    /** What else a version of StateMesh changes about the pod comes with another image. */
    private static boolean isCurrent(Pod pod, Pod wanted) {
        Container is = pod.getSpec().getContainers().getFirst();
        Container should = wanted.getSpec().getContainers().getFirst();
        return is.getImage().equals(should.getImage()) && is.getArgs().equals(should.getArgs());
    }

    /** Who is not there holds up nobody. */
    private static boolean isThere(Node node) {
        return NodeLife.of(node) == NodeLife.READY;
    }
}
