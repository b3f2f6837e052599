// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.Sidecars;
import net.statemesh.node.cri.ContainerView;
import net.statemesh.node.cri.SandboxView;

/**
 * The state machine of a pod: a pure function from a {@link PodInput} to the next actions and the status. It keeps no
 * state between calls, so a restarted agent continues where the last one stopped.
 *
 * <p>A deleted pod is stopped and then removed. A refused or finished pod is stopped, but kept for its status and logs.
 * Any other pod gets a ready sandbox, then its init containers in order, and then its main containers and probes. An
 * action is not proposed while it is running or backing off.
 */
final class PodPlan {
    /** The number of exited containers kept besides the newest one, for {@code logs --previous}. */
    private static final int KEPT_PREVIOUS = 1;

    private static final long DEFAULT_GRACE_SECONDS = 30;
    private static final Duration EVICTION_GRACE = Duration.ofSeconds(1);

    private final PodInput in;
    private final ProbePlan probes;
    private final List<Action> actions = new ArrayList<>();
    private Instant wakeAt = Instant.MAX;

    private PodPlan(PodInput in) {
        this.in = in;
        this.probes = ProbePlan.of(in);
    }

    static Decision decide(PodInput in) {
        return new PodPlan(in).decide();
    }

    private Decision decide() {
        Optional<Refusal> refusal = in.refusal();
        if (in.terminating()) {
            terminate();
        } else if (refusal.isPresent() || PodStatuses.isFinal(in.pod().getStatus()) || in.finished()) {
            settle(refusal.map(Refusal::message).orElse("the pod has ended"));
        } else {
            in.deadline().ifPresent(this::wakeAt);
            // The runtime reports a new sandbox as ready before its network policies are attached.
            if (!in.memory().isUnderWay(Action.CreateSandbox.KEY)) {
                in.readySandbox().ifPresentOrElse(this::run, this::replaceSandbox);
            }
        }
        collectDead();
        PodMemory memory = in.memory().keepProbes(probes.alive()).withProbes(probes.states());
        PodStatus status = PodStatuses.of(in, probes, refusal);
        return new Decision(List.copyOf(actions), status, memory.reported(status), wakeAt);
    }

    private void terminate() {
        cancelPulls();
        Duration grace = remainingGrace();
        nextToStop().forEach(c -> propose(new Action.StopContainer(c.id(), c.name(), grace, "the pod is deleted")));
        if (in.alive().isEmpty() && !in.mayStartSomething()) {
            propose(new Action.FinishDeletion());
        }
    }

    /** Sidecars stop after all other containers, in reverse start order. */
    private List<ContainerView> nextToStop() {
        List<ContainerView> alive = in.alive();
        List<ContainerView> others =
                alive.stream().filter(c -> !in.isSidecar(c.name())).toList();
        if (!others.isEmpty()) {
            return others;
        }
        return in.sidecars().reversed().stream()
                .flatMap(sidecar -> alive.stream().filter(c -> c.name().equals(sidecar.getName())))
                .limit(1)
                .toList();
    }

    private void cancelPulls() {
        in.allContainers().forEach(c -> {
            if (in.memory().isUnderWay(Action.EnsureImage.key(c.getName()))) {
                propose(new Action.CancelPull(c.getName()));
            }
        });
    }

    private void settle(String why) {
        cancelPulls();
        Duration grace = in.refused().isPresent() ? EVICTION_GRACE : podGrace(in.pod());
        nextToStop().forEach(c -> propose(new Action.StopContainer(c.id(), c.name(), grace, why)));
        if (in.alive().isEmpty()) {
            in.readySandbox().ifPresent(s -> propose(new Action.StopSandbox(s.id())));
        }
    }

    private void replaceSandbox() {
        Optional<SandboxView> old = in.view().sandbox();
        List<ContainerView> alive = in.alive();
        alive.forEach(
                c -> propose(new Action.StopContainer(c.id(), c.name(), podGrace(in.pod()), "its pod sandbox died")));
        if (alive.isEmpty() && !in.mayStartSomething()) {
            propose(new Action.CreateSandbox(
                    old.map(s -> s.attempt() + 1).orElse(0),
                    old.map(SandboxView::id).orElse(null)));
        }
    }

    private void run(SandboxView sandbox) {
        in.view().containers().stream()
                .filter(c -> c.state() == ContainerView.State.UNKNOWN)
                .forEach(c -> propose(new Action.StopContainer(
                        c.id(), c.name(), Duration.ZERO, "the runtime reports its state as unknown")));
        Optional<Container> init = in.nextInit(probes::mayBeFollowed);
        in.initContainers().stream()
                .takeWhile(c -> init.isEmpty() || !c.equals(init.get()))
                .filter(Sidecars::isSidecar)
                .forEach(c -> advance(c, sandbox));
        init.ifPresentOrElse(c -> advance(c, sandbox), () -> in.mainContainers().forEach(c -> advance(c, sandbox)));
        probes.verdicts(this::stopUnhealthy);
        probes.due().forEach(this::propose);
        wakeAt(probes.nextAt());
    }

    private void advance(Container spec, SandboxView sandbox) {
        Optional<ContainerView> newest = in.view().newest(spec.getName());
        if (newest.isEmpty()) {
            start(spec, sandbox, ContainerStatuses.reportedAttempts(in, spec.getName()), 0);
            return;
        }
        ContainerView container = newest.get();
        switch (container.state()) {
            case RUNNING -> {
                if (in.isOutdated(container)) {
                    propose(new Action.StopContainer(
                            container.id(),
                            container.name(),
                            podGrace(in.pod()),
                            "its image is now " + spec.getImage()));
                }
            }
            case UNKNOWN -> {}
            case CREATED -> {
                if (!in.memory().isUnderWay(Action.StartContainer.key(spec.getName()))) {
                    propose(new Action.RemoveContainer(container.id(), container.name(), container.attempt()));
                }
            }
            case EXITED -> {
                boolean inThisSandbox = container.sandboxId().equals(sandbox.id());
                if (in.restarts(container) || (in.isRegularInit(spec.getName()) && !inThisSandbox)) {
                    restart(spec, container, sandbox);
                }
            }
        }
    }

    private void restart(Container spec, ContainerView ended, SandboxView sandbox) {
        Instant due = in.restartsAt(ended);
        if (due.isAfter(in.now())) {
            wakeAt(due);
        } else {
            start(spec, sandbox, ended.attempt() + 1, in.isOutdated(ended) ? 0 : Restarts.nextStep(ended));
        }
    }

    private void start(Container spec, SandboxView sandbox, int attempt, int step) {
        String container = spec.getName();
        String image = in.memory().image(spec);
        if (in.memory().isUnderWay(Action.StartContainer.key(container))) {
            return;
        }
        propose(
                image == null
                        ? new Action.EnsureImage(container)
                        : new Action.StartContainer(container, sandbox.id(), attempt, step, image));
    }

    private void stopUnhealthy(ContainerView container, Duration grace, String why) {
        propose(new Action.StopContainer(container.id(), container.name(), grace, why));
    }

    private void collectDead() {
        in.allContainers()
                .forEach(spec -> in.view().named(spec.getName()).stream()
                        .skip(1L + KEPT_PREVIOUS)
                        .filter(ContainerView::exited)
                        .forEach(c -> propose(new Action.RemoveContainer(c.id(), c.name(), c.attempt()))));
        in.view().sandboxes().stream()
                .skip(1)
                .filter(s -> in.view().containers().stream()
                        .noneMatch(c -> c.sandboxId().equals(s.id())))
                .forEach(s -> propose(new Action.RemoveSandbox(s.id())));
    }

    private void propose(Action action) {
        Failure failure = in.memory().failures().get(action.key());
        if (failure != null && failure.retryAt().isAfter(in.now())) {
            wakeAt(failure.retryAt());
        } else if (!in.memory().isUnderWay(action.key())) {
            actions.add(action);
        }
    }

    private void wakeAt(Instant time) {
        wakeAt = time.isBefore(wakeAt) ? time : wakeAt;
    }

    /** Returns what remains of the deletion's grace period, or the pod's own if the deletion set none. */
    private Duration remainingGrace() {
        Long granted = in.pod().getMetadata().getDeletionGracePeriodSeconds();
        if (in.gone() || granted == null) {
            return podGrace(in.pod());
        }
        if (granted <= 0) {
            return Duration.ZERO;
        }
        Duration left =
                Duration.between(in.now(), Instant.parse(in.pod().getMetadata().getDeletionTimestamp()));
        Duration most = Duration.ofSeconds(granted);
        return left.compareTo(most) > 0 ? most : left.toSeconds() < 1 ? Duration.ofSeconds(1) : left;
    }

    static Duration podGrace(Pod pod) {
        Long seconds = pod.getSpec().getTerminationGracePeriodSeconds();
        return Duration.ofSeconds(seconds == null || seconds < 0 ? DEFAULT_GRACE_SECONDS : seconds);
    }
}
