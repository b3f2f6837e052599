// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.cri;

import static net.statemesh.node.cri.CriCalls.HEAVY;
import static net.statemesh.node.cri.CriCalls.LIGHT;
import static net.statemesh.node.cri.CriCalls.call;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.Json;
import net.statemesh.node.cri.ContainerRuntime.ExecResult;
import net.statemesh.node.cri.ContainerRuntime.Streams;
import net.statemesh.node.cri.wire.AttachRequest;
import net.statemesh.node.cri.wire.AuthConfig;
import net.statemesh.node.cri.wire.Container;
import net.statemesh.node.cri.wire.ContainerConfig;
import net.statemesh.node.cri.wire.ContainerFilter;
import net.statemesh.node.cri.wire.ContainerStatusRequest;
import net.statemesh.node.cri.wire.CreateContainerRequest;
import net.statemesh.node.cri.wire.ExecRequest;
import net.statemesh.node.cri.wire.ExecSyncRequest;
import net.statemesh.node.cri.wire.ExecSyncResponse;
import net.statemesh.node.cri.wire.ListContainerStatsRequest;
import net.statemesh.node.cri.wire.ListContainersRequest;
import net.statemesh.node.cri.wire.ListPodSandboxRequest;
import net.statemesh.node.cri.wire.PodSandbox;
import net.statemesh.node.cri.wire.PodSandboxConfig;
import net.statemesh.node.cri.wire.PodSandboxFilter;
import net.statemesh.node.cri.wire.PodSandboxState;
import net.statemesh.node.cri.wire.PodSandboxStatusRequest;
import net.statemesh.node.cri.wire.PodSandboxStatusResponse;
import net.statemesh.node.cri.wire.PortForwardRequest;
import net.statemesh.node.cri.wire.RemoveContainerRequest;
import net.statemesh.node.cri.wire.RemovePodSandboxRequest;
import net.statemesh.node.cri.wire.ReopenContainerLogRequest;
import net.statemesh.node.cri.wire.RunPodSandboxRequest;
import net.statemesh.node.cri.wire.RuntimeServiceGrpc;
import net.statemesh.node.cri.wire.RuntimeServiceGrpc.RuntimeServiceBlockingStub;
import net.statemesh.node.cri.wire.StartContainerRequest;
import net.statemesh.node.cri.wire.StatusRequest;
import net.statemesh.node.cri.wire.StopContainerRequest;
import net.statemesh.node.cri.wire.StopPodSandboxRequest;
import net.statemesh.node.cri.wire.VersionRequest;
import net.statemesh.node.cri.wire.VersionResponse;
import org.jspecify.annotations.Nullable;

/** {@link ContainerRuntime} over CRI v1. */
public final class CriRuntime implements ContainerRuntime {
    private static final int MAX_EXEC_OUTPUT_BYTES = 64 << 10;
    /** Larger output fails the probe or hook, so that one container cannot exhaust the agent's memory. */
    private static final int MAX_EXEC_RESPONSE_BYTES = 1 << 20;

    private static final int MAX_EXECS_AT_ONCE = 16;
    /** Added to a command's timeout to give the call's deadline. */
    private static final Duration MARGIN = Duration.ofSeconds(10);

    private final RuntimeServiceBlockingStub runtime;
    private final CriImages images;
    private final TaskSignals signals;

    private final Semaphore execs = new Semaphore(MAX_EXECS_AT_ONCE);

    public CriRuntime(CriChannel channel) {
        this.runtime = RuntimeServiceGrpc.newBlockingStub(channel.channel());
        this.images = new CriImages(channel);
        this.signals = new TaskSignals(channel);
    }

    @Override
    public RuntimeVersion version() {
        VersionResponse response = call("version", runtime, LIGHT, s -> s.version(VersionRequest.getDefaultInstance()));
        return new RuntimeVersion(response.getRuntimeName(), response.getRuntimeVersion());
    }

    @Override
    public Optional<String> notReady() {
        return CriViews.complaint(call("status", runtime, LIGHT, s -> s.status(StatusRequest.getDefaultInstance()))
                .getStatus());
    }

    @Override
    public Map<String, PodGlance> list() {
        List<PodSandbox> sandboxes = sandboxes(PodSandboxFilter.getDefaultInstance());
        return CriViews.glances(sandboxes, containers(ContainerFilter.getDefaultInstance()));
    }

    @Override
    public PodView observe(String podUid) {
        Map<String, String> ofPod = Map.of(Labels.POD_UID, podUid);
        List<SandboxView> sandboxes = new ArrayList<>();
        for (PodSandbox item : sandboxes(
                PodSandboxFilter.newBuilder().putAllLabelSelector(ofPod).build())) {
            present(() -> CriViews.sandbox(call(
                                    "sandbox status",
                                    runtime,
                                    LIGHT,
                                    s -> s.podSandboxStatus(PodSandboxStatusRequest.newBuilder()
                                            .setPodSandboxId(item.getId())
                                            .build()))
                            .getStatus()))
                    .ifPresent(sandboxes::add);
        }
        List<ContainerView> containers = new ArrayList<>();
        for (Container item : containers(
                ContainerFilter.newBuilder().putAllLabelSelector(ofPod).build())) {
            present(() -> CriViews.container(
                            call(
                                            "container status",
                                            runtime,
                                            LIGHT,
                                            s -> s.containerStatus(ContainerStatusRequest.newBuilder()
                                                    .setContainerId(item.getId())
                                                    .build()))
                                    .getStatus(),
                            item.getPodSandboxId()))
                    .ifPresent(containers::add);
        }
        return new PodView(sandboxes, containers);
    }

    @Override
    public String runSandbox(PodSandboxConfig config) {
        RunPodSandboxRequest request =
                RunPodSandboxRequest.newBuilder().setConfig(config).build();
        return call("create the sandbox", runtime, HEAVY, s -> s.runPodSandbox(request))
                .getPodSandboxId();
    }

    @Override
    public Optional<SandboxLink> link(String sandboxId) {
        PodSandboxStatusRequest request = PodSandboxStatusRequest.newBuilder()
                .setPodSandboxId(sandboxId)
                .setVerbose(true)
                .build();
        PodSandboxStatusResponse status = call("sandbox status", runtime, LIGHT, s -> s.podSandboxStatus(request));
        return CriViews.link(status.getStatus(), status.getInfoMap());
    }

    @Override
    public Map<String, SandboxLink> links() {
        Map<String, SandboxLink> links = new HashMap<>();
        for (PodSandbox sandbox : sandboxes(PodSandboxFilter.getDefaultInstance())) {
            if (sandbox.getState() == PodSandboxState.SANDBOX_READY) {
                present(() -> link(sandbox.getId()))
                        .flatMap(link -> link)
                        .ifPresent(link -> links.put(sandbox.getLabelsOrDefault(Labels.POD_UID, ""), link));
            }
        }
        return links;
    }

    @Override
    public Set<String> sandboxes() {
        return sandboxes(PodSandboxFilter.getDefaultInstance()).stream()
                .map(PodSandbox::getId)
                .collect(Collectors.toSet());
    }

    /** Returns the ready sandboxes that have this label. */
    public List<PodSandbox> readySandboxesWith(String label) {
        return sandboxes(PodSandboxFilter.getDefaultInstance()).stream()
                .filter(sandbox -> sandbox.getState() == PodSandboxState.SANDBOX_READY && sandbox.containsLabels(label))
                .toList();
    }

    @Override
    public void stopSandbox(String sandboxId) {
        StopPodSandboxRequest request =
                StopPodSandboxRequest.newBuilder().setPodSandboxId(sandboxId).build();
        call("stop the sandbox", runtime, HEAVY, s -> s.stopPodSandbox(request));
    }

    @Override
    public void removeSandbox(String sandboxId) {
        RemovePodSandboxRequest request =
                RemovePodSandboxRequest.newBuilder().setPodSandboxId(sandboxId).build();
        call("remove the sandbox", runtime, HEAVY, s -> s.removePodSandbox(request));
    }

    @Override
    public String createContainer(String sandboxId, ContainerConfig config, PodSandboxConfig sandbox) {
        CreateContainerRequest request = CreateContainerRequest.newBuilder()
                .setPodSandboxId(sandboxId)
                .setConfig(config)
                .setSandboxConfig(sandbox)
                .build();
        return call("create the container", runtime, HEAVY, s -> s.createContainer(request))
                .getContainerId();
    }

    @Override
    public void startContainer(String containerId) {
        StartContainerRequest request =
                StartContainerRequest.newBuilder().setContainerId(containerId).build();
        call("start the container", runtime, HEAVY, s -> s.startContainer(request));
    }

    @Override
    public void stopContainer(String containerId, Duration grace) {
        StopContainerRequest request = StopContainerRequest.newBuilder()
                .setContainerId(containerId)
                .setTimeout(Math.max(0, grace.toSeconds()))
                .build();
        call("stop the container", runtime, grace.plus(HEAVY), s -> s.stopContainer(request));
    }

    @Override
    public void stopContainerWithSignal(String containerId, int signal, Duration grace) {
        if (grace.isPositive()) {
            signals.signalAndWait(containerId, signal, grace);
        }
        stopContainer(containerId, Duration.ZERO);
    }

    @Override
    public void removeContainer(String containerId) {
        RemoveContainerRequest request =
                RemoveContainerRequest.newBuilder().setContainerId(containerId).build();
        call("remove the container", runtime, HEAVY, s -> s.removeContainer(request));
    }

    @Override
    public void reopenLog(String containerId) {
        ReopenContainerLogRequest request = ReopenContainerLogRequest.newBuilder()
                .setContainerId(containerId)
                .build();
        call("reopen the log", runtime, LIGHT, s -> s.reopenContainerLog(request));
    }

    @Override
    public ExecResult exec(String containerId, List<String> command, Duration timeout) {
        ExecSyncRequest request = ExecSyncRequest.newBuilder()
                .setContainerId(containerId)
                .addAllCmd(command)
                .setTimeout(Math.max(1, timeout.toSeconds()))
                .build();
        ExecSyncResponse response;
        execs.acquireUninterruptibly();
        try {
            response = call(
                    "run a command",
                    runtime,
                    timeout.plus(MARGIN),
                    s -> s.withMaxInboundMessageSize(MAX_EXEC_RESPONSE_BYTES).execSync(request));
        } finally {
            execs.release();
        }
        var output = response.getStdout().concat(response.getStderr());
        return new ExecResult(
                response.getExitCode(),
                output.substring(0, Math.min(output.size(), MAX_EXEC_OUTPUT_BYTES))
                        .toString(StandardCharsets.UTF_8));
    }

    @Override
    public String execUrl(String containerId, List<String> command, Streams streams) {
        ExecRequest request = ExecRequest.newBuilder()
                .setContainerId(containerId)
                .addAllCmd(command)
                .setStdin(streams.stdin())
                .setStdout(streams.stdout())
                .setStderr(streams.stderr())
                .setTty(streams.tty())
                .build();
        return call("prepare a command", runtime, LIGHT, s -> s.exec(request)).getUrl();
    }

    @Override
    public String attachUrl(String containerId, Streams streams) {
        AttachRequest request = AttachRequest.newBuilder()
                .setContainerId(containerId)
                .setStdin(streams.stdin())
                .setStdout(streams.stdout())
                .setStderr(streams.stderr())
                .setTty(streams.tty())
                .build();
        return call("attach", runtime, LIGHT, s -> s.attach(request)).getUrl();
    }

    @Override
    public String portForwardUrl(String sandboxId, List<Integer> ports) {
        PortForwardRequest request = PortForwardRequest.newBuilder()
                .setPodSandboxId(sandboxId)
                .addAllPort(ports)
                .build();
        return call("forward ports", runtime, LIGHT, s -> s.portForward(request))
                .getUrl();
    }

    @Override
    public Optional<ImageView> image(String reference) {
        return images.image(reference);
    }

    @Override
    public String pull(String reference, @Nullable AuthConfig credentials, PodSandboxConfig sandbox) {
        return images.pull(reference, credentials, sandbox);
    }

    @Override
    public List<ImageView> images() {
        return images.all();
    }

    @Override
    public void removeImage(String imageId) {
        images.remove(imageId);
    }

    @Override
    public List<String> imageFileSystems() {
        return images.fileSystems();
    }

    @Override
    public Optional<String> sandboxImage() {
        StatusRequest verbose = StatusRequest.newBuilder().setVerbose(true).build();
        String config = call("status", runtime, LIGHT, s -> s.status(verbose)).getInfoOrDefault("config", "{}");
        return Optional.of(Json.treeOrMissing(config).path("sandboxImage").asText(""))
                .filter(image -> !image.isEmpty());
    }

    @Override
    public Set<String> imagesInUse() {
        return containers(ContainerFilter.getDefaultInstance()).stream()
                .flatMap(c -> Stream.of(c.getImageRef(), c.getImage().getImage()))
                .collect(Collectors.toSet());
    }

    @Override
    public Map<String, Long> writableBytes() {
        return call(
                        "container statistics",
                        runtime,
                        LIGHT,
                        s -> s.listContainerStats(ListContainerStatsRequest.getDefaultInstance()))
                .getStatsList()
                .stream()
                .collect(Collectors.toMap(
                        stats -> stats.getAttributes().getId(),
                        stats -> stats.getWritableLayer().getUsedBytes().getValue()));
    }

    private List<PodSandbox> sandboxes(PodSandboxFilter filter) {
        ListPodSandboxRequest request =
                ListPodSandboxRequest.newBuilder().setFilter(filter).build();
        return call("list sandboxes", runtime, LIGHT, s -> s.listPodSandbox(request))
                .getItemsList();
    }

    List<Container> containers(ContainerFilter filter) {
        ListContainersRequest request =
                ListContainersRequest.newBuilder().setFilter(filter).build();
        return call("list containers", runtime, LIGHT, s -> s.listContainers(request))
                .getContainersList();
    }

    /** Returns empty for an object that was removed after it was listed. */
    private static <T> Optional<T> present(Supplier<T> lookup) {
        try {
            return Optional.of(lookup.get());
        } catch (StateMeshException e) {
            if (CriCalls.isNotFound(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }
}
