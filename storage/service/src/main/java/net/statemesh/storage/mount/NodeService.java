// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import net.statemesh.csi.v1.Csi;
import net.statemesh.csi.v1.NodeGrpc;
import net.statemesh.machine.DnsNames;
import net.statemesh.storage.head.Heads;

/** CSI's calls to a node. Each may come twice, and after a restart. */
final class NodeService extends NodeGrpc.NodeImplBase implements AutoCloseable {
    @FunctionalInterface
    private interface Work<T> {
        T run() throws IOException, InterruptedException;
    }

    private static final Csi.Nothing NOTHING = Csi.Nothing.getDefaultInstance();

    private final String node;
    private final Path folder;
    private final Heads heads;
    private final NodeMachine machine;
    private final Map<String, StagedVolume> volumes = new ConcurrentHashMap<>();
    private final Set<String> busy = ConcurrentHashMap.newKeySet();

    NodeService(String node, Path folder, Heads heads, NodeMachine machine) throws IOException {
        this.machine = machine;
        this.node = node;
        // also where a kubelet has made it
        this.folder = Files.setPosixFilePermissions(
                Files.createDirectories(folder), PosixFilePermissions.fromString("rwx------"));
        this.heads = heads;
        try (DirectoryStream<Path> staged = Files.newDirectoryStream(folder)) {
            for (Path each : staged) {
                volume(each.getFileName().toString()).resume();
            }
        }
    }

    Map<String, Long> filesBytes() {
        return volumes.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> each.getValue().filesBytes()));
    }

    private StagedVolume volume(String id) {
        return volumes.computeIfAbsent(id, _ -> new StagedVolume(folder.resolve(id), heads, machine));
    }

    @Override
    public void nodeStageVolume(Csi.StageRequest request, StreamObserver<Csi.Nothing> answer) {
        alone(request.getVolumeId(), answer, () -> {
            require(request.getVolumeCapability());
            volume(request.getVolumeId())
                    .stage(request.getSecretsOrDefault(CsiDriver.KEY, ""), path(request.getStagingTargetPath()));
            return NOTHING;
        });
    }

    @Override
    public void nodeUnstageVolume(Csi.VolumeAtPath request, StreamObserver<Csi.Nothing> answer) {
        alone(request.getVolumeId(), answer, () -> {
            volume(request.getVolumeId()).unstage(path(request.getPath()));
            volumes.remove(request.getVolumeId());
            return NOTHING;
        });
    }

    @Override
    public void nodePublishVolume(Csi.PublishRequest request, StreamObserver<Csi.Nothing> answer) {
        alone(request.getVolumeId(), answer, () -> {
            require(request.getVolumeCapability());
            Path staged = path(request.getStagingTargetPath());
            Path target = path(request.getTargetPath());
            if (!machine.isMounted(staged)) {
                throw new IOException("the volume is not staged at " + staged);
            }
            if (!Files.isDirectory(target) || !Files.isSameFile(staged, target)) {
                machine.unmount(target); // of a device that was cut
                machine.run(
                        "mount",
                        "-o",
                        request.getReadonly() ? "bind,ro,nodev,nosuid" : "bind",
                        staged,
                        Files.createDirectories(target));
            }
            return NOTHING;
        });
    }

    @Override
    public void nodeUnpublishVolume(Csi.VolumeAtPath request, StreamObserver<Csi.Nothing> answer) {
        alone(request.getVolumeId(), answer, () -> {
            machine.unmount(path(request.getPath()));
            Files.deleteIfExists(path(request.getPath()));
            return NOTHING;
        });
    }

    @Override
    public void nodeGetVolumeStats(Csi.VolumeAtPath request, StreamObserver<Csi.VolumeStats> answer) {
        alone(request.getVolumeId(), answer, () -> {
            FileStore store = Files.getFileStore(path(request.getPath()));
            return Csi.VolumeStats.newBuilder()
                    .addUsage(Csi.VolumeStats.Usage.newBuilder()
                            .setUnit(Csi.VolumeStats.Usage.Unit.BYTES)
                            .setTotal(store.getTotalSpace())
                            .setAvailable(store.getUsableSpace())
                            .setUsed(store.getTotalSpace() - store.getUnallocatedSpace()))
                    .build();
        });
    }

    @Override
    public void nodeGetCapabilities(Csi.Nothing request, StreamObserver<Csi.NodeCapabilities> answer) {
        Csi.NodeCapabilities.Builder all = Csi.NodeCapabilities.newBuilder();
        all.addCapabilitiesBuilder().getRpcBuilder().setType(Csi.NodeCapabilities.Rpc.Type.STAGE_UNSTAGE_VOLUME);
        all.addCapabilitiesBuilder().getRpcBuilder().setType(Csi.NodeCapabilities.Rpc.Type.GET_VOLUME_STATS);
        CsiDriver.say(answer, all.build());
    }

    @Override
    public void nodeGetInfo(Csi.Nothing request, StreamObserver<Csi.NodeInfo> answer) {
        CsiDriver.say(answer, Csi.NodeInfo.newBuilder().setNodeId(node).build());
    }

    private static void require(Csi.Capability capability) {
        if (!capability.hasMount()
                || !List.of("", Xfs.TYPE).contains(capability.getMount().getFsType())) {
            throw new IllegalArgumentException("volume_capability: accepted is a mount of the type " + Xfs.TYPE);
        }
    }

    private static Path path(String text) {
        if (!text.startsWith("/")) {
            throw new IllegalArgumentException("'" + text + "' is no absolute path");
        }
        return Path.of(text);
    }

    private <T> void alone(String id, StreamObserver<T> answer, Work<T> work) {
        if (!DnsNames.isLabel(id)) {
            answer.onError(Status.INVALID_ARGUMENT
                    .withDescription("volume_id '" + id + "' is not one of this driver")
                    .asException());
            return;
        }
        if (!busy.add(id)) {
            answer.onError(Status.ABORTED
                    .withDescription("an earlier call for the volume is still under way")
                    .asException());
            return;
        }
        Runnable outcome;
        try {
            T result = work.run();
            outcome = () -> CsiDriver.say(answer, result);
        } catch (IllegalArgumentException | IOException | InterruptedException e) {
            Status status =
                    e instanceof IllegalArgumentException ? Status.INVALID_ARGUMENT : Status.FAILED_PRECONDITION;
            outcome =
                    () -> answer.onError(status.withDescription(e.getMessage()).asException());
        } finally {
            busy.remove(id);
        }
        outcome.run(); // the next call may follow the answer at once
    }

    @Override
    public void close() {
        volumes.values().forEach(StagedVolume::close);
    }
}
