// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import net.statemesh.api.Reason;
import net.statemesh.api.application.ReplicaState;
import net.statemesh.api.node.NodeLife;

/** The pods of one owner, and what their nodes mean for them. The same rules hold for applications and for Kubernetes' workloads. */
public final class Roster {
    /** A replica that ended for good sooner than this after its creation is not replaced at once. */
    static final Duration SHORT_LIVED = Duration.ofSeconds(10);
    /** Pause before such a replica is replaced. */
    static final Duration SHORT_LIVED_PAUSE = Duration.ofSeconds(10);

    private final List<Replica> replicas;
    private final Function<String, NodeLife> nodes;
    private final Function<String, Optional<String>> drainedBy;
    private final Instant now;

    /**
     * @param drainedBy who wants these replicas moved away from the node of this name; empty: nobody
     * @param starting how long a container may take until it answers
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
    }

    /** In the order of their names. */
    public List<Replica> replicas() {
        return replicas;
    }

    public NodeLife life(Replica replica) {
        return replica.node() == null ? NodeLife.READY : nodes.apply(replica.node());
    }

    /** Whether it has to go from a node that still runs it. */
    public boolean isLeaving(Replica replica) {
        return replica.node() != null && drainedBy.apply(replica.node()).isPresent();
    }

    /** Whether no agent would confirm its end. */
    public boolean nobodyIsLeft(Replica replica) {
        return life(replica) == NodeLife.GONE || life(replica) == NodeLife.DEAD;
    }

    /** The reason for which it is ended whatever is wanted: it has ended for good, or its node will not come back. */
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

    /** Whether it counts as one of the wanted. A short-lived one does until its pause is over: otherwise a failing node would be hammered. */
    public boolean holdsItsPlace(Replica replica) {
        boolean pausing =
                replica.state() == ReplicaState.FAILED && pauseLeft(replica).isPresent();
        return (replica.live() || pausing)
                && life(replica) != NodeLife.DEAD
                && unfit(replica).isEmpty();
    }

    /** How long a short-lived replica still keeps its place. */
    public Optional<Duration> pauseLeft(Replica replica) {
        Instant finishedAt = replica.finishedAt();
        if (finishedAt == null
                || Duration.between(replica.createdAt(), finishedAt).compareTo(SHORT_LIVED) >= 0) {
            return Optional.empty();
        }
        Duration left = Duration.between(now, finishedAt.plus(SHORT_LIVED_PAUSE));
        return left.isPositive() ? Optional.of(left) : Optional.empty();
    }

    /** A reason for its end in words. */
    public String why(Replica replica, String reason) {
        return switch (reason) {
            case Reason.NODE_GONE -> "its node left the zone";
            case Reason.NODE_DEAD -> "its node is dead";
            case Reason.NODE_LOST -> "its node has not reported for too long";
            case Reason.NEW_REVISION -> "a new revision replaces it";
            case Reason.SCALED_DOWN -> "the application was scaled down";
            case Reason.APPLICATION_STOPPED -> "the application was stopped";
            case Reason.REPLICA_FAILED -> "it terminated and is being replaced";
            case Reason.DRAINED -> "its drain period is over";
            case Reason.NODE_DRAINED ->
                "its node is drained by "
                        + drainedBy.apply(String.valueOf(replica.node())).orElse("somebody");
            default -> reason;
        };
    }
}
