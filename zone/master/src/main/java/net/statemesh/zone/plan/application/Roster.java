// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import net.statemesh.api.Annotations;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.Reason;
import net.statemesh.api.application.ReplicaState;
import net.statemesh.api.node.NodeLife;

/**
 * The replicas of one application or workload, with the rules for which of them count and which must be deleted, given
 * their nodes' states.
 */
public final class Roster {
    /** A replica that fails sooner than this after its creation is replaced only after a pause. */
    static final Duration SHORT_LIVED = Duration.ofSeconds(10);

    static final Duration SHORT_LIVED_PAUSE = Duration.ofSeconds(10);

    private final List<Replica> replicas;
    private final Function<String, NodeLife> nodes;
    private final Function<String, Optional<String>> drainedBy;
    private final Instant now;
    private final Map<String, Duration> moveTimeLeft = new HashMap<>();
    private final Set<String> unwanted;

    /**
     * Creates the roster.
     *
     * @param drainedBy returns the actor that drains a node, if any
     * @param starting how long a container may take to become ready
     */
    public Roster(
            List<Pod> pods,
            Function<String, NodeLife> nodes,
            Function<String, Optional<String>> drainedBy,
            Instant now,
            Duration starting) {
        this.replicas = Replicas.of(pods, nodes, now, starting);
        this.nodes = nodes;
        this.drainedBy = drainedBy;
        this.now = now;
        unwanted = pods.stream()
                .filter(Roster::isUnwanted)
                .map(pod -> pod.getMetadata().getUid())
                .collect(Collectors.toSet());
        pods.forEach(pod -> Rebalancing.timeLeft(pod, Rebalancing.MOVE_TIMEOUT, now)
                .ifPresent(left -> moveTimeLeft.put(pod.getMetadata().getUid(), left)));
    }

    public static boolean isUnwanted(Pod pod) {
        String mark = ObjectMetadata.annotations(pod).get(Annotations.UNWANTED);
        return mark != null && mark.equals(pod.getMetadata().getUid());
    }

    /** Returns the replicas sorted by name. */
    public List<Replica> replicas() {
        return replicas;
    }

    public NodeLife life(Replica replica) {
        return replica.node() == null ? NodeLife.READY : nodes.apply(replica.node());
    }

    /** Returns whether its node is being drained, or no longer accepts it. */
    public boolean isLeaving(Replica replica) {
        return replica.node() != null
                && (unwanted.contains(replica.uid())
                        || drainedBy.apply(replica.node()).isPresent());
    }

    /** Returns the time that its replacement has left to become ready, if it is being {@linkplain Rebalancing rebalanced}. */
    Optional<Duration> moveLeft(Replica replica) {
        return Optional.ofNullable(moveTimeLeft.get(replica.uid()));
    }

    boolean isUnreachable(Replica replica) {
        return life(replica) == NodeLife.DEAD || life(replica) == NodeLife.LOST;
    }

    /** Returns whether its node is gone or dead, and so cannot confirm a deletion. */
    public boolean nobodyIsLeft(Replica replica) {
        return life(replica) == NodeLife.GONE || life(replica) == NodeLife.DEAD;
    }

    /**
     * Returns the reason to delete the replica regardless of the spec: it has finished and its pause is over, or its
     * node is gone or lost. Callers handle dead nodes themselves.
     */
    public Optional<String> unfit(Replica replica) {
        boolean told = replica.state() == ReplicaState.STOPPING;
        return switch (life(replica)) {
            case GONE -> Optional.of(Reason.NODE_GONE);
            case LOST -> told ? Optional.empty() : Optional.of(Reason.NODE_LOST);
            case DEAD -> Optional.empty();
            case READY, NOT_READY, SILENT ->
                replica.finishedAt() != null && !told && pauseLeft(replica).isEmpty()
                        ? Optional.of(Reason.REPLICA_FAILED)
                        : Optional.empty();
        };
    }

    /**
     * Returns whether it counts towards the desired replicas. A short-lived one counts during its pause, which prevents
     * a tight loop on a failing node.
     */
    public boolean holdsItsPlace(Replica replica) {
        boolean pausing =
                replica.state() == ReplicaState.FAILED && pauseLeft(replica).isPresent();
        return (replica.live() || pausing)
                && life(replica) != NodeLife.DEAD
                && unfit(replica).isEmpty();
    }

    /** Returns the remaining pause of a short-lived replica. */
    public Optional<Duration> pauseLeft(Replica replica) {
        Instant finishedAt = replica.finishedAt();
        if (finishedAt == null
                || Duration.between(replica.createdAt(), finishedAt).compareTo(SHORT_LIVED) >= 0) {
            return Optional.empty();
        }
        Duration left = Duration.between(now, finishedAt.plus(SHORT_LIVED_PAUSE));
        return left.isPositive() ? Optional.of(left) : Optional.empty();
    }

    /** Describes a deletion reason for users. */
    public String why(Replica replica, String reason) {
        return switch (reason) {
            case Reason.NODE_GONE -> "its node left the zone";
            case Reason.NODE_DEAD -> "its node is dead";
            case Reason.NODE_LOST -> "its node has not reported for too long";
            case Reason.NEW_REVISION -> "a new revision replaces it";
            case Reason.SCALED_DOWN -> "the application was scaled down";
            case Reason.APPLICATION_STOPPED -> "the application was stopped";
            case Reason.REPLICA_FAILED -> "it terminated and is being replaced";
            case Reason.REBALANCED -> "a new replica has replaced it, to spread the application over more nodes";
            case Reason.DRAINED -> "its drain period is over";
            case Reason.NODE_DRAINED ->
                unwanted.contains(replica.uid())
                        ? "its node no longer accepts it, or lacks the trust tier or the proven capacity for it"
                        : "its node is drained by "
                                + drainedBy
                                        .apply(String.valueOf(replica.node()))
                                        .orElse("an unknown actor");
            default -> reason;
        };
    }
}
