// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Probe;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.statemesh.api.Reason;
import net.statemesh.api.application.Absent;
import net.statemesh.api.application.ContainerOverrides;
import net.statemesh.api.application.ImageVolumes;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.container.ContainerConfigs;
import net.statemesh.node.container.ImageUser;
import net.statemesh.node.container.OomScore;
import net.statemesh.node.container.PodFields;
import net.statemesh.node.container.References;
import net.statemesh.node.container.SandboxConfigs;
import net.statemesh.node.cri.ContainerRuntime;
import net.statemesh.node.cri.ImageView;
import net.statemesh.node.cri.PodView;
import net.statemesh.node.cri.SandboxView;
import net.statemesh.node.cri.wire.ContainerConfig;
import net.statemesh.node.cri.wire.PodSandboxConfig;
import net.statemesh.node.image.FirstImages;
import net.statemesh.node.image.ImagePull;
import net.statemesh.node.probe.ProbeKind;
import net.statemesh.node.probe.ProbeState;
import net.statemesh.node.probe.Prober;
import net.statemesh.node.state.PodPaths;
import net.statemesh.node.state.PrivateFiles;

/**
 * Performs the actions of a {@link PodPlan}, concurrently on their own threads. Each returns an update to the pod's
 * {@link PodMemory}, which the worker's thread applies. The worker handles every failure and retry.
 */
final class PodActions {
    private final NodeServices node;
    private final ContainerRuntime runtime;

    PodActions(NodeServices node) {
        this.node = node;
        this.runtime = node.runtime();
    }

    /**
     * A snapshot of the pod when the action began.
     *
     * @param status the latest status, for the final report
     */
    record Target(Pod pod, PodView view, PodStatus status, boolean gone) {
        String podIp() {
            return view.sandbox().map(SandboxView::ip).orElse("");
        }

        Container container(String name) {
            return Stream.concat(pod.getSpec().getInitContainers().stream(), pod.getSpec().getContainers().stream())
                    .filter(c -> c.getName().equals(name))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("no container " + name));
        }
    }

    /** Blocks until the action has finished. */
    UnaryOperator<PodMemory> perform(Action action, Target target) throws ActionFailed {
        return switch (action) {
            case Action.CreateSandbox a -> createSandbox(a, target);
            case Action.StopSandbox a ->
                done(() -> {
                    node.volumes().giveBackClaims(target.pod().getMetadata().getUid());
                    runtime.stopSandbox(a.sandboxId());
                });
            case Action.RemoveSandbox a -> done(() -> runtime.removeSandbox(a.sandboxId()));
            case Action.EnsureImage a -> ensureImage(a, target);
            case Action.CancelPull _ -> memory -> memory;
            case Action.StartContainer a -> start(a, target);
            case Action.StopContainer a -> stop(a, target);
            case Action.RemoveContainer a -> remove(a, target);
            case Action.RunProbe a -> probe(a, target);
            case Action.FinishDeletion _ -> done(() -> new PodRemoval(node).finish(target));
        };
    }

    private static UnaryOperator<PodMemory> done(Runnable work) {
        work.run();
        return memory -> memory;
    }

    private UnaryOperator<PodMemory> createSandbox(Action.CreateSandbox action, Target target) throws ActionFailed {
        CompletableFuture<?> mounted = node.volumes().mountClaimsAhead(target.pod());
        try {
            node.network().requireAllowed(target.pod());
            if (action.replacedId() != null) {
                runtime.stopSandbox(action.replacedId());
            }
            PrivateFiles.directory(node.paths().pod(target.pod().getMetadata().getUid()));
            PrivateFiles.directory(node.paths().logs(target.pod()));
            node.cgroups().create(target.pod());
            connect(target.pod(), runtime.runSandbox(config(target.pod(), action.attempt())));
            return memory -> memory;
        } catch (StateMeshException e) {
            node.events().warning(target.pod(), Failure.SANDBOX, e.sentence());
            throw new ActionFailed(Failure.SANDBOX, e.sentence(), e);
        } finally {
            mounted.join(); // no mount may finish after the pod has released its volumes
        }
    }

    /** A sandbox that stayed ready after a failure here would get its containers without network policies. */
    private void connect(Pod pod, String sandboxId) {
        try {
            node.network().connected(pod, sandboxId);
        } catch (RuntimeException e) {
            runtime.stopSandbox(sandboxId);
            throw e;
        }
    }

    private PodSandboxConfig config(Pod pod, int attempt) {
        return SandboxConfigs.of(
                pod,
                attempt,
                node.cgroups().path(pod),
                node.paths().logs(pod).toString(),
                node.network().resolver(pod));
    }

    private UnaryOperator<PodMemory> ensureImage(Action.EnsureImage action, Target target) throws ActionFailed {
        Container container = target.container(action.container());
        String first = FirstImages.of(container.getImage(), annotations(target.pod()), target.view()::containers);
        try {
            String image = node.images()
                    .ensure(
                            target.pod(),
                            first.equals(container.getImage())
                                    ? container
                                    : container
                                            .edit()
                                            .withImage(first)
                                            .withImagePullPolicy("IfNotPresent")
                                            .build(),
                            config(target.pod(), attempt(target)),
                            references(target.pod()),
                            name -> node.events().normal(target.pod(), "Pulling", "Pulling image \"" + name + "\""));
            return memory -> memory.imageReady(action.container(), new PodMemory.Image(container.getImage(), image));
        } catch (ImagePull.NeverPulled e) {
            node.events().warning(target.pod(), Failure.IMAGE_NEVER_PULL, String.valueOf(e.getMessage()));
            throw new ActionFailed(Failure.IMAGE_NEVER_PULL, String.valueOf(e.getMessage()), e);
        } catch (StateMeshException e) {
            node.events().warning(target.pod(), "Failed", "Failed to pull image: " + e.sentence());
            throw new ActionFailed(Failure.IMAGE_PULL, e.sentence(), e);
        }
    }

    private static Map<String, String> annotations(Pod pod) {
        return Absent.map(pod.getMetadata().getAnnotations());
    }

    private static int attempt(Target target) {
        return target.view().sandbox().map(SandboxView::attempt).orElse(0);
    }

    private UnaryOperator<PodMemory> start(Action.StartContainer action, Target target) throws ActionFailed {
        if (node.fence().stops(target.pod())) {
            throw new ActionFailed(Fence.REASON, Fence.MESSAGE, null);
        }
        Container container = target.container(action.container());
        if (Restarts.delay(action.restartStep()).isPositive()) {
            node.events()
                    .warning(target.pod(), "BackOff", "Back-off restarting failed container " + container.getName());
        }
        PodFields fields = new PodFields(target.pod(), target.podIp(), node.hostIp(), node.capacity());
        PodSandboxConfig sandbox = config(target.pod(), attempt(target));
        String id = null;
        try {
            node.network().requireAllowed(target.pod());
            References references = references(target.pod());
            PrivateFiles.directory(node.paths().logs(target.pod()).resolve(container.getName()));
            var start = new ContainerConfigs.Start(
                    container,
                    action.attempt(),
                    action.restartStep(),
                    action.imageRef(),
                    image(action, container, target.pod()),
                    node.volumes().mounts(container, action.attempt(), fields, references),
                    OomScore.of(Qos.of(target.pod().getSpec()) == Qos.GUARANTEED, container, node.capacity()));
            id = create(start, action.sandboxId(), ContainerConfigs.of(start, fields, references), sandbox);
            runtime.startContainer(id);
        } catch (StateMeshException e) {
            if (e.code().equals(NodeErrors.VOLUME)) {
                node.events().warning(target.pod(), Reason.VOLUME_NOT_MOUNTED, e.sentence());
                throw new ActionFailed(Reason.VOLUME_NOT_MOUNTED, e.sentence(), e);
            }
            boolean config =
                    e.code().equals(NodeErrors.REFERENCE_MISSING) || e.code().equals(NodeErrors.POD_REFUSED);
            String reason = config ? Failure.CONFIG : id == null ? Failure.CREATE : Failure.RUN;
            node.events().warning(target.pod(), "Failed", e.sentence());
            throw new ActionFailed(reason, e.sentence(), e);
        }
        postStart(container, id, target);
        node.events().normal(target.pod(), "Started", "Started container " + container.getName());
        return memory -> memory.imageUsed(action.container());
    }

    /** Returns the image with the pod's user override, or refuses one whose declared volumes would lose their data. */
    private Optional<ImageView> image(Action.StartContainer action, Container container, Pod pod) {
        Optional<ImageView> image = runtime.image(action.imageRef());
        ImageVolumes.refusal(
                        annotations(pod), () -> image.map(ImageView::volumes).orElse(List.of()))
                .ifPresent(refusal -> {
                    throw new StateMeshException(
                            NodeErrors.POD_REFUSED, "The container is not started: " + refusal + ".");
                });
        Optional<String> user = ContainerOverrides.user(pod, container.getName());
        return user.isEmpty()
                ? image
                : Optional.of(image.orElseThrow(() -> imageGone(container)).withUser(user.get()));
    }

    private static StateMeshException imageGone(Container container) {
        return new StateMeshException(
                NodeErrors.RUNTIME, "The image " + container.getImage() + " is no longer on this node.");
    }

    private String create(
            ContainerConfigs.Start start, String sandboxId, ContainerConfig config, PodSandboxConfig sandbox) {
        try {
            return runtime.createContainer(
                    sandboxId, node.network().forbidsRawSockets() ? withoutRawSockets(config) : config, sandbox);
        } catch (StateMeshException e) {
            throw ImageUser.of(start.image())
                    .unknown(e.sentence())
                    .map(cause ->
                            new StateMeshException(NodeErrors.POD_REFUSED, cause, List.of(e.sentence()), List.of(), e))
                    .orElse(e);
        }
    }

    private static ContainerConfig withoutRawSockets(ContainerConfig config) {
        ContainerConfig.Builder changed = config.toBuilder();
        changed.getLinuxBuilder()
                .getSecurityContextBuilder()
                .getCapabilitiesBuilder()
                .addDropCapabilities("NET_RAW");
        return changed.build();
    }

    /** A failed postStart hook stops the container, and the restart policy then applies. */
    private void postStart(Container container, String id, Target target) {
        if (container.getLifecycle() == null || container.getLifecycle().getPostStart() == null) {
            return;
        }
        Prober.Answer answer = new Hooks(node)
                .run(
                        container.getLifecycle().getPostStart(),
                        container,
                        id,
                        target.podIp(),
                        PodPlan.podGrace(target.pod()));
        if (!answer.success()) {
            node.events().warning(target.pod(), "FailedPostStartHook", answer.evidence());
            runtime.stopContainer(id, PodPlan.podGrace(target.pod()));
        }
    }

    private UnaryOperator<PodMemory> stop(Action.StopContainer action, Target target) {
        node.events()
                .normal(target.pod(), "Killing", "Stopping container " + action.container() + ": " + action.reason());
        Duration left = action.grace();
        Container container = target.container(action.container());
        boolean hook =
                container.getLifecycle() != null && container.getLifecycle().getPreStop() != null;
        if (hook && !action.grace().isZero()) {
            left = new Hooks(node).preStop(container, action.containerId(), target, action.grace());
        }
        Optional<Integer> signal = ContainerOverrides.stopSignal(target.pod(), container.getName());
        if (signal.isPresent()) {
            runtime.stopContainerWithSignal(action.containerId(), signal.get(), left);
        } else {
            runtime.stopContainer(action.containerId(), left);
        }
        return memory -> memory;
    }

    private UnaryOperator<PodMemory> remove(Action.RemoveContainer action, Target target) {
        runtime.removeContainer(action.containerId());
        net.statemesh.node.logs.LogFiles.remove(
                node.paths().logs(target.pod()).resolve(PodPaths.log(action.container(), action.attempt())));
        return memory -> memory;
    }

    private UnaryOperator<PodMemory> probe(Action.RunProbe action, Target target) {
        Container container = target.container(action.container());
        Probe probe = ProbePlan.probe(container, action.kind());
        if (probe == null) {
            return memory -> memory;
        }
        Prober.Answer answer = node.prober().ask(probe, container, action.containerId(), target.podIp());
        return memory -> Optional.ofNullable(memory.probes().get(action.containerId()))
                .map(states -> states.get(action.kind()))
                .map(before -> {
                    ProbeState state = before.answered(
                            action.kind(), probe, answer, node.clock().instant());
                    if (answer.success() || state.isWorthAnEvent(action.kind(), probe)) {
                        recordProbeEvent(target.pod(), action.kind(), answer);
                    }
                    return memory.probed(action.containerId(), action.kind(), state);
                })
                .orElse(memory);
    }

    private void recordProbeEvent(Pod pod, ProbeKind kind, Prober.Answer answer) {
        String probed = ProbePlan.words(kind) + " probe ";
        if (!answer.success()) {
            node.events().warning(pod, "Unhealthy", probed + "failed: " + answer.evidence());
        } else if (answer.warning()) {
            node.events().warning(pod, "ProbeWarning", probed + "warning: " + answer.evidence());
        }
    }

    private References references(Pod pod) {
        return new PodReferences(node, pod);
    }
}
