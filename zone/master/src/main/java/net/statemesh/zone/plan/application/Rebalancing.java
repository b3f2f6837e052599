// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.api.Annotations;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Domain;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.Placement;
import net.statemesh.api.application.UpdateStrategy;
import net.statemesh.api.node.NodeLife;

/** The rules for moving a replica from a node that has several of its application to a node that has fewer. Pure. */
public final class Rebalancing {
    /** A replica stays if its replacement is not ready by then. */
    static final Duration MOVE_TIMEOUT = Duration.ofMinutes(10);

    /** How long an application is left alone after a move that did not finish. */
    static final Duration RETRY_DELAY = Duration.ofHours(6);

    private Rebalancing() {}

    /** Returns the newest replica on the node that has the most, if there are several and one can move without an interruption. */
    public static Optional<Pod> candidate(Application application, List<Pod> pods, Instant now) {
        if (pods.stream().map(pod -> pod.getSpec().getNodeName()).distinct().count() == pods.size()
                || pods.size() != application.admittedReplicas()
                || !canMove(application.getSpec())
                || pods.stream().anyMatch(pod -> timeLeft(pod, RETRY_DELAY, now).isPresent())) {
            return Optional.empty();
        }
        String revision = Revision.of(application.getSpec());
        List<Replica> replicas = Replicas.of(pods, _ -> NodeLife.READY, now, Duration.ZERO);
        if (!replicas.stream()
                .allMatch(replica -> replica.ready() && replica.revision().equals(revision))) {
            return Optional.empty();
        }
        String uid = Rollout.removable(replicas, 1).getFirst().uid();
        return pods.stream()
                .filter(pod -> pod.getMetadata().getUid().equals(uid))
                .findFirst();
    }

    /** Only HTTP requests can be drained. Removing a replica could break a rule that spreads over more than nodes. */
    private static boolean canMove(ApplicationSpec spec) {
        Placement placement = Objects.requireNonNullElse(spec.placement(), Placement.NONE);
        return spec.volumes().isEmpty()
                && spec.updateStrategy() == UpdateStrategy.ROLLING
                && spec.drainSeconds() > 0
                && !spec.entrypoints().isEmpty()
                && spec.entrypoints().stream().allMatch(each -> each.speaks() == Entrypoint.Protocol.HTTP)
                && placement.gang() == null
                && placement.spread().stream().allMatch(rule -> rule.across() == Domain.NODE);
    }

    public static boolean hasQuotaForReplacement(Pod pod, Allowance left) {
        return left.fits(pod) > 0;
    }

    /** Returns the annotation that starts a move. It has the UID, so that a copy in a pod template has no effect. */
    public static Map<String, String> mark(Pod pod, Instant now) {
        return Map.of(Annotations.REBALANCING, pod.getMetadata().getUid() + " " + now);
    }

    /** Returns what remains of a period that began with the pod's move. */
    static Optional<Duration> timeLeft(Pod pod, Duration period, Instant now) {
        String mark = ObjectMetadata.annotations(pod).get(Annotations.REBALANCING);
        if (mark == null || !mark.startsWith(pod.getMetadata().getUid() + " ")) {
            return Optional.empty();
        }
        try {
            Duration age = Duration.between(Instant.parse(mark.substring(mark.indexOf(' ') + 1)), now);
            return Optional.of(period.minus(age.abs())).filter(Duration::isPositive);
        } catch (DateTimeParseException _) {
            return Optional.empty();
        }
    }
}
