// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.statemesh.api.Sidecars;
import net.statemesh.node.cri.ContainerView;
import net.statemesh.node.cri.Labels;
import net.statemesh.node.cri.PodView;
import net.statemesh.node.cri.SandboxView;

/**
 * All inputs of a decision about one pod.
 *
 * @param gone whether the API confirmed that the pod no longer exists
 * @param hostIp this node's address
 * @param refused why the pod was rejected or evicted
 */
record PodInput(
        Pod pod, PodView view, PodMemory memory, boolean gone, Instant now, String hostIp, Optional<Refusal> refused) {
    boolean terminating() {
        return gone || pod.getMetadata().getDeletionTimestamp() != null;
    }

    /** Returns why the pod must stop permanently: a rejection, an eviction or its deadline. */
    Optional<Refusal> refusal() {
        return refused.or(() -> deadline()
                .filter(end -> !terminating() && !end.isAfter(now) && !finishedBefore(end))
                .map(_ -> new Refusal(
                        "DeadlineExceeded",
                        "the pod was active for longer than spec.activeDeadlineSeconds, "
                                + pod.getSpec().getActiveDeadlineSeconds() + " s.")));
    }

    /** Returns the containers that may still have a running process. */
    List<ContainerView> alive() {
        return view.containers().stream()
                .filter(c -> c.running() || c.state() == ContainerView.State.UNKNOWN)
                .toList();
    }

    /** Returns whether an action in progress could start more of the pod. */
    boolean mayStartSomething() {
        return memory.anyUnderWay(
                key -> key.equals(Action.CreateSandbox.KEY) || key.startsWith("image:") || key.startsWith("start:"));
    }

    Optional<Instant> deadline() {
        Long seconds = pod.getSpec().getActiveDeadlineSeconds();
        return seconds == null
                ? Optional.empty()
                : Optional.of(Instant.parse(PodStatuses.startTime(this)).plusSeconds(seconds));
    }

    private boolean finishedBefore(Instant end) {
        return finished()
                && view.containers().stream().allMatch(c -> c.finishedAt().isBefore(end));
    }

    List<Container> initContainers() {
        return pod.getSpec().getInitContainers();
    }

    List<Container> mainContainers() {
        return pod.getSpec().getContainers();
    }

    Stream<Container> allContainers() {
        return Stream.concat(initContainers().stream(), mainContainers().stream());
    }

    /** Returns the sidecars in start order. */
    List<Container> sidecars() {
        return initContainers().stream().filter(Sidecars::isSidecar).toList();
    }

    /** Returns the sidecars and main containers, which are the ones with probes. */
    Stream<Container> longRunningContainers() {
        return Stream.concat(sidecars().stream(), mainContainers().stream());
    }

    boolean isSidecar(String name) {
        return sidecars().stream().anyMatch(c -> c.getName().equals(name));
    }

    /** Returns whether this is an init container that must complete before the next one starts. */
    boolean isRegularInit(String name) {
        return initContainers().stream().anyMatch(c -> c.getName().equals(name) && !Sidecars.isSidecar(c));
    }

    /** Returns the newest sandbox if it is ready. */
    Optional<SandboxView> readySandbox() {
        return view.sandbox().filter(SandboxView::ready);
    }

    /** Returns the newest container with this name, if it is in the newest sandbox. */
    Optional<ContainerView> current(String name) {
        String sandbox = view.sandbox().map(SandboxView::id).orElse("");
        return view.newest(name).filter(c -> c.sandboxId().equals(sandbox));
    }

    /** Returns whether an exited container will restart, given the state of the whole pod. */
    boolean runsAgain(ContainerView ended) {
        return restarts(ended) && !terminating() && refusal().isEmpty() && !finished();
    }

    /**
     * Returns whether the spec's image has changed since the container was created. Completed init containers are never
     * rerun for this.
     */
    boolean isOutdated(ContainerView container) {
        String image = container.annotations().get(Labels.IMAGE);
        return image != null
                && longRunningContainers()
                        .anyMatch(c -> c.getName().equals(container.name()) && !image.equals(c.getImage()));
    }

    /** Returns when the exited container may restart. */
    Instant restartsAt(ContainerView ended) {
        return isOutdated(ended) ? now : Restarts.dueAt(ended);
    }

    /** Returns whether the restart policy or a changed image calls for a restart. Sidecars always restart. */
    boolean restarts(ContainerView ended) {
        if (isOutdated(ended) || isSidecar(ended.name())) {
            return true;
        }
        String policy = pod.getSpec().getRestartPolicy() == null
                ? "Always"
                : pod.getSpec().getRestartPolicy();
        return switch (policy) {
            case "Never" -> false;
            case "OnFailure" -> ended.exitCode() != 0;
            default -> ended.exitCode() != 0 || !isRegularInit(ended.name());
        };
    }

    /**
     * Returns the init container to run or wait for in the newest sandbox, or empty if initialization is complete.
     *
     * @param started whether a sidecar is far enough for the next container to start
     */
    Optional<Container> nextInit(Predicate<ContainerView> started) {
        if (mainContainers().stream().anyMatch(c -> current(c.getName()).isPresent())) {
            return Optional.empty();
        }
        List<Container> inits = initContainers();
        for (int i = inits.size() - 1; i >= 0; i--) {
            Optional<ContainerView> current = current(inits.get(i).getName());
            if (current.isPresent()) {
                boolean done = Sidecars.isSidecar(inits.get(i))
                        ? started.test(current.get())
                        : current.get().exited() && current.get().exitCode() == 0;
                int turn = done ? i + 1 : i;
                return turn < inits.size() ? Optional.of(inits.get(turn)) : Optional.empty();
            }
        }
        return inits.stream().findFirst();
    }

    /** Returns whether an init container failed and will not be retried. */
    boolean initFailed() {
        return initContainers().stream()
                .flatMap(c -> view.newest(c.getName()).stream())
                .anyMatch(c -> c.exited() && c.exitCode() != 0 && !restarts(c));
    }

    /** Returns whether no main container will run again, so that the sidecars can stop. */
    boolean finished() {
        return initFailed()
                || mainContainers().stream()
                        .allMatch(c -> view.newest(c.getName())
                                .filter(n -> n.exited() && !restarts(n))
                                .isPresent());
    }
}
