// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.NodeSelectorTermBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Absent;
import net.statemesh.api.application.ReplicaState;
import net.statemesh.api.vm.RunnerPod;
import net.statemesh.zone.plan.vm.MigrationPods;
import org.jspecify.annotations.Nullable;

/**
 * Decides how the guest of a virtual machine leaves a drained node. The two runners perform the migration without the
 * master, which creates the target pod and deletes the pod that ends up without the guest. If migration is impossible,
 * times out or keeps failing, the source is deleted and the guest restarts.
 */
final class LiveMigration {
    static final int MAX_ATTEMPTS = 3;
    static final Duration SCHEDULING_LIMIT = Duration.ofSeconds(30);

    /** Includes the pull of the runner's image. */
    static final Duration START_LIMIT = Duration.ofMinutes(3);

    /** Longer than the limits of the runners. */
    static final Duration TOTAL_LIMIT = Duration.ofMinutes(40);

    private static final Duration RECHECK_INTERVAL = Duration.ofSeconds(5);
    private static final int MAX_MESSAGE_LENGTH = 500;

    record Ending(Replica replica, String reason, String why) {}

    private final Observation seen;
    private final Roster roster;
    private final Function<Pod, Pod> newTarget;
    private final List<Ending> endings = new ArrayList<>();
    private @Nullable Pod target;
    private boolean isUnderWay;

    /**
     * @param live the replicas of the wanted revision that nothing else ends
     * @param newTarget returns a target pod for a source pod
     */
    LiveMigration(Observation seen, Roster roster, List<Replica> live, Function<Pod, Pod> newTarget) {
        this.seen = seen;
        this.roster = roster;
        this.newTarget = newTarget;
        for (Replica replica : live) {
            Optional<Replica> source = live.stream()
                    .filter(other -> MigrationPods.isTargetOf(pod(replica), pod(other)))
                    .findFirst();
            if (exitCode(replica) == RunnerPod.EXIT_MIGRATED) {
                endings.add(new Ending(replica, Reason.MIGRATED, "its guest has migrated to another node"));
            } else if (source.isPresent() && exitCode(source.get()) != RunnerPod.EXIT_MIGRATED) {
                follow(source.get(), replica);
            } else if (hasNoGuest(replica)) {
                endings.add(new Ending(replica, Reason.MIGRATION_FAILED, failure(replica)));
            } else if (roster.isLeaving(replica) && live.size() == 1) {
                attempt(replica, List.of(), null);
            } else if (isOrphaned(replica)) {
                endings.add(new Ending(replica, Reason.MIGRATION_FAILED, "the source's node has failed"));
            }
        }
    }

    List<Ending> endings() {
        return endings;
    }

    /** The pod to create now. */
    Optional<Pod> target() {
        return Optional.ofNullable(target);
    }

    /** Whether two pods are meant to exist side by side. */
    boolean isUnderWay() {
        return isUnderWay;
    }

    Optional<Duration> recheckAfter() {
        return Optional.of(RECHECK_INTERVAL).filter(_ -> isUnderWay);
    }

    /** A migration continues if the drain is cancelled, because the target may be taking over the disks. */
    private void follow(Replica source, Replica incoming) {
        Duration age = Duration.between(incoming.createdAt(), seen.now());
        if (incoming.ready()) {
            endings.add(new Ending(source, Reason.MIGRATED, "its guest has migrated to " + incoming.node()));
        } else if (MigrationPods.lastExit(pod(incoming)).isPresent()) {
            List<String> unsuitable = new ArrayList<>(MigrationPods.unsuitableNodes(pod(incoming)));
            if (exitCode(incoming) == RunnerPod.EXIT_NODE_UNSUITABLE) {
                unsuitable.add(incoming.node());
            }
            endings.add(new Ending(incoming, Reason.MIGRATION_FAILED, failure(incoming)));
            if (roster.isLeaving(source)) {
                attempt(source, unsuitable, failure(incoming));
            }
        } else if (age.compareTo(limit(incoming.state())) > 0) {
            Trouble trouble = incoming.trouble();
            String why = "the target pod is not ready after "
                    + limit(incoming.state()).toSeconds() + " s" + (trouble == null ? "" : ": " + trouble.message());
            endings.add(new Ending(incoming, Reason.MIGRATION_FAILED, why));
            if (roster.isLeaving(source)) {
                shutDown(source, why);
            }
        } else {
            isUnderWay = true;
        }
    }

    private static Duration limit(ReplicaState state) {
        return state == ReplicaState.PENDING
                ? SCHEDULING_LIMIT
                : state == ReplicaState.STARTING ? START_LIMIT : TOTAL_LIMIT;
    }

    /** @param lastFailure why the target that this plan deletes has failed; null if there is none */
    private void attempt(Replica source, List<String> unsuitable, @Nullable String lastFailure) {
        Pod pod = pod(source);
        if (!source.ready()) {
            shutDown(source, "it is not running");
        } else if (!MigrationPods.canBeSource(pod)) {
            shutDown(source, "an earlier release of StateMesh started it");
        } else if (MigrationPods.attempts(pod) >= MAX_ATTEMPTS) {
            shutDown(
                    source,
                    MAX_ATTEMPTS + " attempts have failed"
                            + (lastFailure == null ? "" : ", the last because " + lastFailure));
        } else if (!seen.refusal().isEmpty()) {
            shutDown(source, "the API server refuses a second pod: " + seen.refusal());
        } else if (lastFailure == null
                && seen.allowance().fits(pod) == 0
                && seen.pods().size() == 1) {
            shutDown(source, "the project's quota has no capacity for a second pod");
        } else {
            target = avoiding(newTarget.apply(pod), unsuitable);
            isUnderWay = true;
        }
    }

    private static Pod avoiding(Pod pod, List<String> nodes) {
        if (!nodes.isEmpty()) {
            pod.getMetadata().getAnnotations().put(MigrationPods.UNSUITABLE_NODES, String.join(",", nodes));
            NodeSelectorTermBuilder others = new NodeSelectorTermBuilder();
            nodes.forEach(node -> others.addNewMatchField()
                    .withKey("metadata.name")
                    .withOperator("NotIn")
                    .withValues(node)
                    .endMatchField());
            pod.setSpec(MountBlueprint.confined(pod.getSpec(), List.of(others.build())));
        }
        return pod;
    }

    private void shutDown(Replica source, String why) {
        endings.add(new Ending(
                source,
                Reason.NODE_DRAINED,
                roster.why(source, Reason.NODE_DRAINED) + ". The guest restarts instead of migrating live, because "
                        + why));
    }

    private boolean hasNoGuest(Replica replica) {
        return exitCode(replica) == RunnerPod.EXIT_MIGRATION_FAILED
                || exitCode(replica) == RunnerPod.EXIT_NODE_UNSUITABLE;
    }

    /**
     * Returns whether an unready target's source node is dead or gone. The target would otherwise wait for it, while a
     * new pod could boot the guest.
     */
    private boolean isOrphaned(Replica replica) {
        return !replica.ready()
                && roster.replicas().stream()
                        .anyMatch(other ->
                                roster.nobodyIsLeft(other) && MigrationPods.isTargetOf(pod(replica), pod(other)));
    }

    private String failure(Replica incoming) {
        String message = MigrationPods.lastExit(pod(incoming))
                .map(ContainerStateTerminated::getMessage)
                .filter(_ -> hasNoGuest(incoming))
                .orElse("")
                .strip();
        return message.isEmpty()
                ? "the target's runner exited with code " + exitCode(incoming)
                : message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH));
    }

    private int exitCode(Replica replica) {
        return MigrationPods.lastExit(pod(replica))
                .map(exit -> Absent.or(exit.getExitCode(), 0))
                .orElse(0);
    }

    private Pod pod(Replica replica) {
        return seen.pods().stream()
                .filter(pod -> pod.getMetadata().getUid().equals(replica.uid()))
                .findFirst()
                .orElseThrow();
    }
}
