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
 * Plans one health member pod for each node that has a kubelet instead of StateMesh's agent. A new image replaces
 * working members one at a time, after the previous one sends heartbeats again, so a bad image breaks only one.
 */
public final class MemberPlan {
    /** The minimum age at which a finished pod is replaced, which avoids a tight loop with its kubelet. */
    public static final Duration PAUSE = Duration.ofMinutes(1);

    public sealed interface Step {
        /** Creates the pod with its service account and RoleBinding. */
        record Place(Pod pod) implements Step {}

        /** Deletes the pod, which a later plan recreates. */
        record Replace(Pod pod) implements Step {}

        /** Deletes an unneeded pod with its service account and RoleBinding. */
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
     * Returns the next steps.
     *
     * @param members the pods labelled {@link MemberObjects#COMPONENT}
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
            unsettled |= isNodeReady(node);
        } else if (pod.getMetadata().getDeletionTimestamp() != null) {
            unsettled |= isNodeReady(node);
        } else if (StatusConditions.isFinished(pod)) {
            if (!now.isBefore(
                    Instant.parse(pod.getMetadata().getCreationTimestamp()).plus(PAUSE))) {
                steps.add(new Step.Replace(pod));
            }
        } else if (isCurrent(pod, wanted)) {
            unsettled |= isNodeReady(node) && !works;
        } else if (works) {
            outdated.add(pod);
        } else {
            // A broken member need not wait for its turn.
            steps.add(new Step.Replace(pod));
        }
    }

    /** Compares only the image and arguments, since other changes come with a new image. */
    private static boolean isCurrent(Pod pod, Pod wanted) {
        Container is = pod.getSpec().getContainers().getFirst();
        Container should = wanted.getSpec().getContainers().getFirst();
        return is.getImage().equals(should.getImage()) && is.getArgs().equals(should.getArgs());
    }

    /** A node that is not ready does not block the rollout. */
    private static boolean isNodeReady(Node node) {
        return NodeLife.of(node) == NodeLife.READY;
    }
}
