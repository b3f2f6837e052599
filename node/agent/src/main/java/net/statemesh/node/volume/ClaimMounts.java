// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.volume;

import static net.statemesh.machine.FileTree.entries;

import io.fabric8.kubernetes.api.model.CSIPersistentVolumeSource;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeSpec;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretReference;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.csi.v1.Csi;
import net.statemesh.csi.v1.NodeGrpc;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.cri.CriChannel;
import net.statemesh.node.kube.Claims;
import net.statemesh.node.state.PodPaths;
import net.statemesh.node.state.PrivateFiles;
import org.jspecify.annotations.Nullable;

/**
 * Mounts the claimed volumes of pods through CSI drivers. A volume's folder holds what unmounting needs: {@code source}
 * (the driver and handle), {@code staged}, and {@code pods/UID/CLAIM} for each pod. Calls block and may run
 * concurrently; publishing and unpublishing hold the volume's lock.
 */
final class ClaimMounts implements MountRecovery.Mounts {
    private static final Duration CSI_DEADLINE = Duration.ofMinutes(3);
    private static final int LOCKS = 256;

    private final PodPaths paths;
    private final Claims api;
    private final List<Object> locks = Stream.generate(Object::new).limit(LOCKS).toList();

    private volatile List<FailedMount> replaceable = List.of();

    ClaimMounts(PodPaths paths, Claims api) {
        this.paths = paths;
        this.api = api;
    }

    /** Reuses a working mount without the API, so containers can restart during a control plane outage. */
    Path mount(Pod pod, String claim) {
        String uid = pod.getMetadata().getUid();
        try {
            for (Path folder : entries(paths.claimed())) {
                Path target = ofPod(folder, uid).resolve(claim);
                if (isPublished(target) && isUsable(folder, target, uid)) {
                    return grouped(pod, claim, target);
                }
            }
            PersistentVolume volume = volumeOf(pod.getMetadata().getNamespace(), claim);
            Path folder = paths.claimed().resolve(volume.getMetadata().getName());
            synchronized (lock(folder)) {
                requireNotTaken(volume, folder, uid);
                return grouped(
                        pod,
                        claim,
                        publish(
                                pod,
                                volume.getSpec(),
                                folder,
                                PrivateFiles.directory(ofPod(folder, uid)).resolve(claim)));
            }
        } catch (IOException | KubernetesClientException e) {
            throw failure("volume '" + claim + "' cannot be mounted yet: ", e);
        }
    }

    /** The target itself is not resolved: that fails on a file system that has shut down. */
    private static boolean isPublished(Path target) throws IOException {
        Path parent = Objects.requireNonNull(target.getParent());
        return Files.isDirectory(parent) && Mount.isOn(parent.toRealPath().resolve(target.getFileName()));
    }

    /**
     * A failed mount is replaced only after {@link MountRecovery} has stopped its users, which would otherwise keep it
     * unnoticed.
     */
    private boolean isUsable(Path folder, Path target, String podUid) throws IOException {
        Optional<String> failure;
        try (MountProbe probe = new MountProbe(PodPaths.PLUGINS)) {
            failure = failureOf(folder, target, probe);
        }
        if (failure.isPresent()
                && replaceable.stream()
                        .noneMatch(mount -> mount.podUid().equals(podUid) && target.endsWith(mount.claim()))) {
            throw new IOException("its mount has failed because " + failure.get() + ", and is being replaced");
        }
        return failure.isEmpty();
    }

    private static Optional<String> failureOf(Path folder, Path target, MountProbe probe) throws IOException {
        List<String> source = Files.readAllLines(folder.resolve("source"));
        boolean isShared = isShared(target);
        return probe.failure(source.getFirst(), source.getLast(), target)
                .or(() -> isShared || Files.isDirectory(target)
                        ? Optional.empty()
                        : Optional.of("its file system has shut down"));
    }

    /**
     * The agent never accesses a mounted FileSystem: that blocks until the pod has a network, and the pod's owner
     * controls the responses.
     */
    private static boolean isShared(Path target) throws IOException {
        return Files.readAllLines(target.resolve("../../../source").normalize())
                .getFirst()
                .equals(FileSystemNames.DRIVER);
    }

    @Override
    public List<FailedMount> failed(Collection<Pod> pods) {
        Set<String> uids = pods.stream().map(pod -> pod.getMetadata().getUid()).collect(Collectors.toSet());
        List<FailedMount> failed = new ArrayList<>();
        try (MountProbe probe = new MountProbe(PodPaths.PLUGINS)) {
            List<Path> folders = entries(paths.claimed());
            Set<Path> mounted = folders.isEmpty()
                    ? Set.of()
                    : Mount.all().stream().map(Mount::point).collect(Collectors.toSet());
            for (Path folder : folders) {
                try {
                    for (Path ofPod : entries(folder.toRealPath().resolve("pods"))) {
                        String uid = ofPod.getFileName().toString();
                        for (Path target : uids.contains(uid) ? entries(ofPod) : List.<Path>of()) {
                            if (mounted.contains(target)) {
                                failureOf(folder, target, probe)
                                        .ifPresent(cause -> failed.add(new FailedMount(
                                                uid, target.getFileName().toString(), cause)));
                            }
                        }
                    }
                } catch (NoSuchFileException _) {
                    // the volume was unmounted meanwhile
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return failed;
    }

    @Override
    public void allowReplacing(List<FailedMount> unused) {
        replaceable = List.copyOf(unused);
    }

    /** Enforces ReadWriteOncePod within this node. The driver enforces it across nodes. */
    private static void requireNotTaken(PersistentVolume volume, Path folder, String podUid) throws IOException {
        if (volume.getSpec().getAccessModes().contains("ReadWriteOncePod")
                && !entries(folder.resolve("pods")).stream().allMatch(ofPod(folder, podUid)::equals)) {
            throw new IOException("it is ReadWriteOncePod, and another pod on this node has it");
        }
    }

    /** Applies {@code fsGroup} only once per pod, so that later changes by its containers are kept. */
    private Path grouped(Pod pod, String claim, Path target) throws IOException {
        var security = pod.getSpec().getSecurityContext();
        boolean isWritten = pod.getSpec().getVolumes().stream()
                .map(Volume::getPersistentVolumeClaim)
                .anyMatch(each ->
                        each != null && each.getClaimName().equals(claim) && !Boolean.TRUE.equals(each.getReadOnly()));
        Path done = paths.pod(pod.getMetadata().getUid()).resolve("grouped").resolve(claim);
        if (security != null
                && security.getFsGroup() != null
                && isWritten
                && Files.notExists(done)
                && !isShared(target)) {
            ClaimGroup.apply(security, target);
            PrivateFiles.directory(done);
        }
        return target;
    }

    private PersistentVolume volumeOf(String namespace, String name) throws IOException {
        PersistentVolumeClaim claim = api.claim(namespace, name)
                .orElseThrow(() -> new IOException("no claim has this name: statemesh volumes list"));
        if (claim.getStatus() == null || !"Bound".equals(claim.getStatus().getPhase())) {
            String why = claim.getMetadata().getAnnotations().getOrDefault(VolumeNames.WAITS_FOR, "");
            String storageClass = claim.getSpec().getStorageClassName();
            throw new IOException(
                    !why.isEmpty()
                            ? why
                            : storageClass == null
                                    ? "it is being provisioned"
                                    : "its class '" + storageClass
                                            + "' has not provisioned it yet; if this lasts, check kubectl get storageclasses");
        }
        return api.volume(claim.getSpec().getVolumeName())
                .filter(volume -> volume.getSpec().getCsi() != null)
                .orElseThrow(() -> new IOException("its PersistentVolume is gone, or is not one of a CSI driver"));
    }

    private Path publish(Pod pod, PersistentVolumeSpec spec, Path folder, Path target) throws IOException {
        CSIPersistentVolumeSource source = spec.getCsi();
        PrivateFiles.replace(
                folder.resolve("source"),
                (source.getDriver() + "\n" + source.getVolumeHandle()).getBytes(StandardCharsets.UTF_8));
        Csi.Capability.Builder capability = Csi.Capability.newBuilder();
        capability
                .getMountBuilder()
                .setFsType(Objects.requireNonNullElse(source.getFsType(), ""))
                .addAllMountFlags(spec.getMountOptions());
        capability
                .getAccessModeBuilder()
                .setMode(
                        spec.getAccessModes().indexOf("ReadWriteMany") == 0
                                ? Csi.Capability.AccessMode.Mode.MULTI_NODE_MULTI_WRITER
                                : Csi.Capability.AccessMode.Mode.SINGLE_NODE_WRITER);
        String staged = folder.resolve("staged").toString();
        Map<String, String> secrets = secrets(source.getNodeStageSecretRef());
        Map<String, String> publishSecrets = secrets(source.getNodePublishSecretRef());
        call(folder, (driver, handle) -> {
            driver.nodeStageVolume(Csi.StageRequest.newBuilder()
                    .setVolumeId(handle)
                    .setStagingTargetPath(staged)
                    .setVolumeCapability(capability)
                    .putAllSecrets(secrets)
                    .putAllVolumeContext(source.getVolumeAttributes())
                    .build());
            driver.nodePublishVolume(Csi.PublishRequest.newBuilder()
                    .setVolumeId(handle)
                    .setStagingTargetPath(staged)
                    .setTargetPath(target.toString())
                    .setVolumeCapability(capability)
                    .putAllSecrets(publishSecrets)
                    .putAllVolumeContext(source.getVolumeAttributes())
                    .putVolumeContext(
                            "csi.storage.k8s.io/pod.uid", pod.getMetadata().getUid())
                    .putVolumeContext(
                            "csi.storage.k8s.io/pod.name", pod.getMetadata().getName())
                    .putVolumeContext(
                            "csi.storage.k8s.io/pod.namespace",
                            pod.getMetadata().getNamespace())
                    .build());
        });
        return target;
    }

    private Map<String, String> secrets(@Nullable SecretReference named) throws IOException {
        if (named == null) {
            return Map.of();
        }
        return api
                .secret(named.getNamespace(), named.getName())
                .orElseThrow(() -> new IOException("the Secret " + named.getNamespace() + "/" + named.getName()
                        + " with its key is gone: put it back, or restore a backup"))
                .entrySet()
                .stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, each -> new String(each.getValue(), StandardCharsets.UTF_8)));
    }

    /** Is idempotent. It deletes only empty folders, so a volume that is still mounted loses no data. */
    void unmount(String podUid) {
        try {
            for (Path folder : entries(paths.claimed())) {
                if (Files.exists(ofPod(folder, podUid))) {
                    synchronized (lock(folder)) {
                        unpublish(folder, ofPod(folder, podUid));
                    }
                }
            }
        } catch (IOException e) {
            throw failure("a volume cannot be unmounted yet: ", e);
        }
    }

    private void unpublish(Path folder, Path ofPod) throws IOException {
        for (Path target : entries(ofPod)) {
            call(folder, (driver, handle) -> driver.nodeUnpublishVolume(at(handle, target)));
            Files.deleteIfExists(target);
        }
        if (!entries(folder.resolve("pods")).equals(List.of(ofPod))) {
            Files.deleteIfExists(ofPod);
            return;
        }
        call(folder, (driver, handle) -> driver.nodeUnstageVolume(at(handle, folder.resolve("staged"))));
        for (Path each :
                List.of(folder.resolve("staged"), folder.resolve("source"), ofPod, folder.resolve("pods"), folder)) {
            Files.deleteIfExists(each);
        }
    }

    /** Does nothing without a {@code source} file, because then no driver was ever called. */
    private void call(Path folder, BiConsumer<NodeGrpc.NodeBlockingStub, String> calls) throws IOException {
        if (!Files.exists(folder.resolve("source"))) {
            return;
        }
        List<String> source = Files.readAllLines(folder.resolve("source"));
        try (CriChannel channel = CriChannel.open(PodPaths.PLUGINS.resolve(source.getFirst() + ".sock"))) {
            calls.accept(NodeGrpc.newBlockingStub(channel.channel()).withDeadlineAfter(CSI_DEADLINE), source.getLast());
        } catch (StatusRuntimeException e) {
            throw new IOException(
                    e.getStatus().getCode() == Status.Code.UNAVAILABLE
                            ? "the driver " + source.getFirst() + " does not respond on this node"
                            : e.getStatus().getDescription(),
                    e);
        }
    }

    private static Csi.VolumeAtPath at(String handle, Path path) {
        return Csi.VolumeAtPath.newBuilder()
                .setVolumeId(handle)
                .setPath(path.toString())
                .build();
    }

    private Object lock(Path folder) {
        return locks.get(Math.floorMod(folder.hashCode(), LOCKS));
    }

    private static Path ofPod(Path folder, String uid) {
        return folder.resolve("pods").resolve(uid);
    }

    private static StateMeshException failure(String beginning, Exception cause) {
        return new StateMeshException(NodeErrors.VOLUME, beginning + cause.getMessage(), List.of(), List.of(), cause);
    }
}
