// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import net.statemesh.csi.DriverServices;
import net.statemesh.csi.v1.Csi;
import net.statemesh.csi.v1.NodeGrpc;
import net.statemesh.machine.DnsNames;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The CSI Node service. Every call is idempotent, also across a restart of the storage service. Calls run concurrently,
 * but one for a volume that is being changed gets ABORTED. Ids are validated; any absolute path is trusted.
 */
final class NodeService extends NodeGrpc.NodeImplBase implements AutoCloseable {
    @FunctionalInterface
    private interface Work<T> {
        T run() throws IOException, InterruptedException, StatusException;
    }

    private static final Csi.Nothing NOTHING = Csi.Nothing.getDefaultInstance();

    /** Short, because a migrating guest is paused while its request waits. */
    private static final Duration STANDBY_INTERVAL = Duration.ofMillis(10);

    private static final Duration STANDBY_RETRY = Duration.ofSeconds(1);
    private static final Duration STANDBY_STOP_TIMEOUT = Duration.ofSeconds(10);
    private static final Logger LOG = LoggerFactory.getLogger(NodeService.class);

    private final String node;
    private final Path folder;
    private final Function<Path, VolumeDevice> devices;
    private final NodeMachine machine;
    private final Map<String, StagedVolume> volumes = new ConcurrentHashMap<>();
    private final Set<String> busy = ConcurrentHashMap.newKeySet();
    private final DeferredVolumes deferred;
    private final Map<String, Thread> standbys = new ConcurrentHashMap<>();

    /** @param devices returns the device of the volume that has the given folder */
    NodeService(String node, Path folder, Function<Path, VolumeDevice> devices, NodeMachine machine)
            throws IOException {
        this.machine = machine;
        this.node = node;
        // The kubelet may have created the folder with wider permissions.
        this.folder = Files.setPosixFilePermissions(
                Files.createDirectories(folder), PosixFilePermissions.fromString("rwx------"));
        this.devices = devices;
        try (DirectoryStream<Path> staged = Files.newDirectoryStream(folder, Files::isDirectory)) {
            for (Path each : staged) {
                volume(each.getFileName().toString()).resume();
            }
        }
        deferred = new DeferredVolumes(folder);
        deferred.all()
                .forEach((id, entry) ->
                        Optional.ofNullable(entry.standby()).ifPresent(target -> watchStandby(id, target)));
    }

    Map<String, Long> filesBytes() {
        return volumes.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().filesBytes()));
    }

    Map<String, String> failedMounts() {
        Map<String, String> failures = new HashMap<>();
        volumes.forEach((id, volume) -> failures.put(id, volume.lastFailure()));
        failures.values().removeIf(String::isEmpty);
        return failures;
    }

    Set<String> staged() {
        return volumes.keySet().stream()
                .filter(id -> mountPoint(id).isPresent())
                .collect(Collectors.toSet());
    }

    private Optional<Path> mountPoint(String id) {
        return Optional.ofNullable(volumes.get(id)).flatMap(StagedVolume::mountPoint);
    }

    private StagedVolume volume(String id) {
        return volumes.computeIfAbsent(
                id, _ -> new StagedVolume(folder.resolve(id), devices.apply(folder.resolve(id)), machine));
    }

    @Override
    public void nodeStageVolume(Csi.StageRequest request, StreamObserver<Csi.Nothing> answer) {
        exclusively(request.getVolumeId(), answer, () -> {
            require(request.getVolumeCapability());
            String id = request.getVolumeId();
            String key = request.getSecretsOrDefault(CsiDriver.KEY, "");
            Path point = path(request.getStagingTargetPath());
            if (request.getVolumeCapability().getAccessMode().getMode()
                    == Csi.Capability.AccessMode.Mode.MULTI_NODE_MULTI_WRITER) {
                Optional<DeferredVolumes.Entry> before = deferred.find(id);
                deferred.put(
                        id,
                        new DeferredVolumes.Entry(
                                key,
                                point,
                                before.map(DeferredVolumes.Entry::standby).orElse(null),
                                before.map(DeferredVolumes.Entry::standbyFlags).orElse(null)));
            } else {
                volume(id).stage(key, point);
            }
            return NOTHING;
        });
    }

    @Override
    public void nodeUnstageVolume(Csi.VolumeAtPath request, StreamObserver<Csi.Nothing> answer) {
        exclusively(request.getVolumeId(), answer, () -> {
            volume(request.getVolumeId()).unstage(path(request.getPath()));
            if (mountPoint(request.getVolumeId()).isEmpty()) {
                volumes.remove(request.getVolumeId());
                deferred.remove(request.getVolumeId());
            }
            return NOTHING;
        });
    }

    @Override
    public void nodePublishVolume(Csi.PublishRequest request, StreamObserver<Csi.Nothing> answer) {
        exclusively(request.getVolumeId(), answer, () -> {
            require(request.getVolumeCapability());
            BindOptions options =
                    BindOptions.of(request.getVolumeCapability().getMount().getMountFlagsList(), request.getReadonly());
            Path staged = path(request.getStagingTargetPath());
            Path target = path(request.getTargetPath());
            String id = request.getVolumeId();
            DeferredVolumes.Entry entry = deferred.find(id).orElse(null);
            if (entry != null && !volume(id).isWorking()) {
                if (StandbyFolder.isFor(request.getVolumeContextOrDefault(StandbyFolder.POD_NAME, ""))) {
                    standBy(id, entry, target, options);
                    return NOTHING;
                }
                volume(id).stage(entry.key(), entry.point());
            }
            if (!mountPoint(id).equals(Optional.of(staged)) || !machine.isMounted(staged)) {
                throw new IOException("the volume is not staged at " + staged);
            }
            if (!shows(target, staged)) {
                machine.unmount(target); // left over from a mount that failed
                machine.run("mount", "-o", options.argument(), staged, Files.createDirectories(target));
            } else if (!options.matches(machine.mountOptions(target))) {
                throw Status.ALREADY_EXISTS
                        .withDescription("the volume is already published at " + target
                                + " with another readonly setting or other mount flags")
                        .asException();
            }
            return NOTHING;
        });
    }

    private void standBy(String id, DeferredVolumes.Entry entry, Path target, BindOptions options)
            throws IOException, InterruptedException {
        if (entry.standby() == null) {
            new StandbyFolder(machine, target).create();
            deferred.put(id, entry.withStandby(target, options));
            watchStandby(id, target);
        } else if (!target.equals(entry.standby())) {
            throw new IOException("another pod on this node is waiting for the volume");
        }
    }

    private void watchStandby(String id, Path target) {
        standbys.put(id, Thread.startVirtualThread(() -> {
            try {
                while (deferred.standingBy(id, target).isPresent()) {
                    Thread.sleep(serveStandby(id, new StandbyFolder(machine, target)));
                }
            } catch (InterruptedException _) {
                // The service is closing, and the next process continues.
            } finally {
                standbys.remove(id, Thread.currentThread());
            }
        }));
    }

    /** Mounts the volume if the pod has asked for it, and returns when to look again. */
    private Duration serveStandby(String id, StandbyFolder standby) throws InterruptedException {
        try {
            StandbyFolder.Request request = standby.request().orElse(null);
            if (request == null || !busy.add(id)) {
                return STANDBY_INTERVAL;
            }
            try {
                DeferredVolumes.Entry entry =
                        deferred.standingBy(id, standby.target()).orElse(null);
                if (entry != null) {
                    standby.dismiss(request);
                    volume(id).stage(entry.key(), entry.point(), request == StandbyFolder.Request.TAKE_OVER);
                    standby.cover(entry.point(), entry.standbyOptions());
                    deferred.put(id, entry.withoutStandby());
                }
                return Duration.ZERO;
            } finally {
                busy.remove(id);
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("event=standby-not-mounted volume={} cause=\"{}\"", id, e.getMessage());
            return STANDBY_RETRY;
        }
    }

    @Override
    public void nodeUnpublishVolume(Csi.VolumeAtPath request, StreamObserver<Csi.Nothing> answer) {
        exclusively(request.getVolumeId(), answer, () -> {
            DeferredVolumes.Entry entry = deferred.standingBy(request.getVolumeId(), path(request.getPath()))
                    .orElse(null);
            if (entry != null) {
                new StandbyFolder(machine, path(request.getPath())).removeDraft();
                deferred.put(request.getVolumeId(), entry.withoutStandby());
            }
            machine.unmount(path(request.getPath()));
            Files.deleteIfExists(path(request.getPath()));
            return NOTHING;
        });
    }

    private static boolean shows(Path target, Path staged) throws IOException {
        return Files.isDirectory(target) && Files.isSameFile(staged, target);
    }

    /** Clients poll this call, so it does not claim the volume: that would abort their other calls. */
    @Override
    public void nodeGetVolumeStats(Csi.VolumeAtPath request, StreamObserver<Csi.VolumeStats> answer) {
        respond(answer, () -> {
            String id = request.getVolumeId();
            requireId(id);
            if (request.getPath().isEmpty()) {
                throw new IllegalArgumentException("volume_path is required");
            }
            if (busy.contains(id)) {
                throw inProgress();
            }
            Path path = Path.of(request.getPath());
            if (deferred.standingBy(id, path).isPresent()) {
                return VolumeStatistics.of(path);
            }
            StagedVolume volume = volumes.get(id);
            Path staged = mountPoint(id).orElse(null);
            if (volume == null || staged == null || !path.isAbsolute() || Files.notExists(path)) {
                throw Status.NOT_FOUND
                        .withDescription("the volume is not mounted at " + path)
                        .asException();
            }
            Optional<String> failure = volume.failure(staged);
            if (failure.isEmpty() && !shows(path, staged)) {
                failure = Optional.of("it was mounted again after a failure, and this path still has the failed mount");
            }
            return failure.isPresent() ? VolumeStatistics.failed(failure.get()) : VolumeStatistics.of(path);
        });
    }

    @Override
    public void nodeGetCapabilities(Csi.Nothing request, StreamObserver<Csi.NodeCapabilities> answer) {
        Csi.NodeCapabilities.Builder all = Csi.NodeCapabilities.newBuilder();
        all.addCapabilitiesBuilder().getRpcBuilder().setType(Csi.NodeCapabilities.Rpc.Type.STAGE_UNSTAGE_VOLUME);
        all.addCapabilitiesBuilder().getRpcBuilder().setType(Csi.NodeCapabilities.Rpc.Type.GET_VOLUME_STATS);
        all.addCapabilitiesBuilder().getRpcBuilder().setType(Csi.NodeCapabilities.Rpc.Type.VOLUME_CONDITION);
        DriverServices.respond(answer, all.build());
    }

    @Override
    public void nodeGetInfo(Csi.Nothing request, StreamObserver<Csi.NodeInfo> answer) {
        DriverServices.respond(answer, Csi.NodeInfo.newBuilder().setNodeId(node).build());
    }

    private static void require(Csi.Capability capability) {
        if (!capability.hasMount()
                || !List.of("", Xfs.TYPE).contains(capability.getMount().getFsType())) {
            throw new IllegalArgumentException(
                    "volume_capability: only a mount with the file system type " + Xfs.TYPE + " is supported");
        }
        var _ = BindOptions.of(capability.getMount().getMountFlagsList(), false);
    }

    private static Path path(String text) {
        if (!text.startsWith("/")) {
            throw new IllegalArgumentException("'" + text + "' is not an absolute path");
        }
        return Path.of(text);
    }

    private static void requireId(String id) {
        if (!DnsNames.isLabel(id)) {
            throw new IllegalArgumentException("volume_id '" + id + "' is not a volume of this driver");
        }
    }

    private static StatusException inProgress() {
        return Status.ABORTED
                .withDescription("another operation on the volume is in progress")
                .asException();
    }

    /**
     * Runs one operation per volume at a time. The volume is released before the response, which the next call may
     * follow at once.
     */
    private <T> void exclusively(String id, StreamObserver<T> answer, Work<T> work) {
        respond(answer, () -> {
            requireId(id);
            if (!busy.add(id)) {
                throw inProgress();
            }
            try {
                return work.run();
            } finally {
                busy.remove(id);
            }
        });
    }

    private static <T> void respond(StreamObserver<T> answer, Work<T> work) {
        T result;
        try {
            result = work.run();
        } catch (StatusException e) {
            answer.onError(e);
            return;
        } catch (IllegalArgumentException | IOException | InterruptedException e) {
            Status status =
                    e instanceof IllegalArgumentException ? Status.INVALID_ARGUMENT : Status.FAILED_PRECONDITION;
            answer.onError(status.withDescription(e.getMessage()).asException());
            return;
        }
        DriverServices.respond(answer, result);
    }

    /**
     * Waits for the watchers of standby folders, so that none of them consumes a request that the next service must
     * see.
     */
    @Override
    public void close() {
        standbys.values().forEach(Thread::interrupt);
        try {
            for (Map.Entry<String, Thread> watcher : standbys.entrySet()) {
                if (!watcher.getValue().join(STANDBY_STOP_TIMEOUT)) {
                    LOG.warn("event=standby-not-stopped volume={}", watcher.getKey());
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        volumes.values().forEach(StagedVolume::close);
    }
}
