// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.volume;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EmptyDirVolumeSource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ServiceAccountTokenProjection;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.FileTree;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.container.PodFields;
import net.statemesh.node.container.References;
import net.statemesh.node.container.SubPathExpressions;
import net.statemesh.node.cri.wire.Mount;
import net.statemesh.node.cri.wire.MountPropagation;
import net.statemesh.node.kube.Claims;
import net.statemesh.node.state.PodPaths;
import net.statemesh.node.state.PrivateFiles;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prepares a pod's volumes as folders on the node. Except for hostPath volumes, they lie below a folder with mode 0700,
 * so only the containers that mount them can reach them. The files have the modes that the pod requests, plus read
 * access for its {@code fsGroup}. Secrets are kept in tmpfs, never on disk. Container starts and background refreshes
 * call it concurrently, and may block.
 */
public final class Volumes {
    private static final Logger LOG = LoggerFactory.getLogger(Volumes.class);
    private static final String DEFAULT_TERMINATION_PATH = "/dev/termination-log";
    /** A Secret holds at most 1 MiB; a projected volume may join several. */
    private static final long SECRET_VOLUME_BYTES = 16L << 20;

    private static final int OPEN_FOLDER = 0777;
    private static final String READABLE_DIRECTORY = "rwxr-xr-x";

    private final PodPaths paths;
    /** Held while files are written or removed, but never during an API request. */
    private final Object writing = new Object();
    /** The number of starting containers by pod UID. */
    private final Map<String, Integer> starting = new ConcurrentHashMap<>();

    private final ClaimMounts claims;

    /** Creates an instance that cannot resolve claims. */
    public Volumes(PodPaths paths) {
        this(paths, new Claims() {});
    }

    public Volumes(PodPaths paths, Claims known) {
        this.paths = paths;
        claims = new ClaimMounts(paths, known);
    }

    MountRecovery.Mounts claimMounts() {
        return claims;
    }

    /** Returns whether containers write the volume, rather than the agent. */
    public static boolean isWritable(Volume volume) {
        return volume.getEmptyDir() != null
                || volume.getPersistentVolumeClaim() != null
                || volume.getHostPath() != null;
    }

    /**
     * Mounts claims while the sandbox is being created. Failures are ignored, because starting a container retries and
     * reports them.
     */
    public CompletableFuture<?> mountClaimsAhead(Pod pod) {
        return CompletableFuture.allOf(pod.getSpec().getVolumes().stream()
                        .map(Volume::getPersistentVolumeClaim)
                        .filter(Objects::nonNull)
                        .map(claim -> CompletableFuture.runAsync(
                                () -> claims.mount(pod, claim.getClaimName()), Thread::startVirtualThread))
                        .toArray(CompletableFuture<?>[]::new))
                .handle((_, failure) -> failure == null);
    }

    /** Unmounts the claims of a stopped pod, so that other pods can use them. */
    public void giveBackClaims(String podUid) {
        new SubPaths(paths.subPaths(podUid)).unmountAll();
        claims.unmount(podUid);
    }

    private static boolean isReadOnly(Volume volume, VolumeMount wanted) {
        return !isWritable(volume)
                || Boolean.TRUE.equals(wanted.getReadOnly())
                || (volume.getPersistentVolumeClaim() != null
                        && Boolean.TRUE.equals(volume.getPersistentVolumeClaim().getReadOnly()));
    }

    /** Prepares the volumes and files for one start of a container, and returns its mounts. */
    public List<Mount> mounts(Container container, int attempt, PodFields fields, References references) {
        String uid = fields.pod().getMetadata().getUid();
        starting.merge(uid, 1, Integer::sum);
        try {
            return layOutAll(container, attempt, fields, references);
        } finally {
            starting.computeIfPresent(uid, (_, starts) -> starts == 1 ? null : starts - 1);
        }
    }

    private List<Mount> layOutAll(Container container, int attempt, PodFields fields, References references) {
        Pod pod = fields.pod();
        PrivateFiles.directory(paths.pod(pod.getMetadata().getUid()));
        List<Mount> mounts = new ArrayList<>();
        for (VolumeMount wanted : container.getVolumeMounts()) {
            Volume volume = named(pod, wanted.getName());
            Path whole = layOut(volume, fields, references);
            String subPath = SubPathExpressions.subPath(wanted, container, fields, references);
            Path source = subPath.isEmpty()
                    ? whole
                    : isWritable(volume)
                            ? new SubPaths(paths.subPaths(pod.getMetadata().getUid()))
                                    .mount(container.getName() + "." + mounts.size(), whole, subPath)
                            : below(whole, subPath);
            mounts.add(Mount.newBuilder()
                    .setContainerPath(wanted.getMountPath())
                    .setHostPath(source.toString())
                    // Containers must not be able to modify files that the agent rewrites.
                    .setReadonly(isReadOnly(volume, wanted))
                    .setPropagation(propagation(wanted, source))
                    .build());
        }
        mounts.add(terminationMessage(container, attempt, pod));
        boolean ownHosts = container.getVolumeMounts().stream().anyMatch(m -> "/etc/hosts".equals(m.getMountPath()));
        if (!ownHosts) {
            mounts.add(hosts(fields));
        }
        return mounts;
    }

    /**
     * The runtime refuses propagation from a private mount, and the mounts of a local node are private. Nothing is
     * mounted below those.
     */
    private static MountPropagation propagation(VolumeMount wanted, Path source) {
        return "HostToContainer".equals(wanted.getMountPropagation())
                        && net.statemesh.node.volume.Mount.propagatesTo(source)
                ? MountPropagation.PROPAGATION_HOST_TO_CONTAINER
                : MountPropagation.PROPAGATION_PRIVATE;
    }

    private Path layOut(Volume volume, PodFields fields, References references) {
        if (volume.getPersistentVolumeClaim() != null) {
            return claims.mount(fields.pod(), volume.getPersistentVolumeClaim().getClaimName());
        }
        if (volume.getHostPath() != null) {
            return HostPaths.reach(volume.getHostPath());
        }
        Path folder = paths.volume(fields.pod().getMetadata().getUid(), volume.getName());
        if (volume.getEmptyDir() != null) {
            layOutEmpty(volume.getEmptyDir(), folder, fields);
        } else {
            layOutFiles(volume, folder, fields, references);
        }
        return folder;
    }

    private void layOutFiles(Volume volume, Path folder, PodFields fields, References references) {
        try {
            Map<String, VolumeFiles.Content> files = VolumeFiles.of(volume, fields, references);
            synchronized (writing) {
                PrivateFiles.directory(folder, READABLE_DIRECTORY);
                replace(volume, folder, files, fields.pod());
            }
        } catch (StateMeshException e) {
            // Nearly every pod mounts a token, so a missing one must not prevent restarts during an API outage.
            if (tokens(volume).isEmpty() || !PublishedFiles.areIn(folder)) {
                throw e;
            }
            LOG.info(
                    "pod={} volume={} stays as it is: {}",
                    fields.pod().getMetadata().getName(),
                    volume.getName(),
                    e.sentence());
        }
    }

    /** Returns the volume's service account token projections. */
    public static List<ServiceAccountTokenProjection> tokens(Volume volume) {
        return volume.getProjected() == null
                ? List.of()
                : volume.getProjected().getSources().stream()
                        .map(VolumeProjection::getServiceAccountToken)
                        .filter(Objects::nonNull)
                        .toList();
    }

    private static void layOutEmpty(EmptyDirVolumeSource source, Path folder, PodFields fields) {
        boolean fresh = !Files.isDirectory(folder);
        if (fresh) {
            PrivateFiles.directory(folder);
        }
        // An existing folder also needs the mount, because the machine may have rebooted.
        boolean mounted =
                "Memory".equals(source.getMedium()) && MemoryDisk.mount(folder, MemorySize.of(source, fields), "0777");
        if (fresh || mounted) {
            try {
                Ownership.of(fields.pod()).folder(folder, OPEN_FOLDER);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /**
     * Updates the files of prepared volumes from the API. Containers see changes immediately, except through a
     * {@code subPath}. If a required object is missing, that volume keeps its files, and this method throws after
     * updating the others.
     *
     * @return false while a container of the pod is starting and might write older data; the caller must then retry
     */
    public boolean refresh(PodFields fields, References references) {
        Pod pod = fields.pod();
        if (starting.containsKey(pod.getMetadata().getUid())) {
            return false;
        }
        List<StateMeshException> failures = new ArrayList<>();
        for (Volume volume : pod.getSpec().getVolumes()) {
            try {
                refresh(volume, fields, references);
            } catch (StateMeshException e) {
                failures.add(e);
            }
        }
        if (!failures.isEmpty()) {
            throw failures.getFirst();
        }
        return true;
    }

    private void refresh(Volume volume, PodFields fields, References references) {
        Pod pod = fields.pod();
        Path folder = paths.volume(pod.getMetadata().getUid(), volume.getName());
        if (volume.getEmptyDir() != null || !Files.isDirectory(folder)) {
            return;
        }
        Map<String, VolumeFiles.Content> files = VolumeFiles.of(volume, fields, references);
        synchronized (writing) {
            // The folder may have been removed during the API request.
            if (Files.isDirectory(folder) && replace(volume, folder, files, pod)) {
                LOG.info("pod={} volume={} changed", pod.getMetadata().getName(), volume.getName());
            }
        }
    }

    private static boolean replace(Volume volume, Path folder, Map<String, VolumeFiles.Content> files, Pod pod) {
        if (holdsSecrets(volume)) {
            MemoryDisk.mount(folder, SECRET_VOLUME_BYTES, "0755");
        }
        try {
            return new PublishedFiles(folder, Ownership.of(pod)).replace(files);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean holdsSecrets(Volume volume) {
        return volume.getSecret() != null
                || !tokens(volume).isEmpty()
                || (volume.getProjected() != null
                        && volume.getProjected().getSources().stream().anyMatch(s -> s.getSecret() != null));
    }

    /** Removes all volumes and files of a stopped pod. */
    public void remove(String podUid) {
        giveBackClaims(podUid);
        synchronized (writing) {
            removeFolder(paths.pod(podUid));
        }
    }

    private static void removeFolder(Path folder) {
        try {
            FileTree.entries(folder.resolve("volumes")).forEach(MemoryDisk::unmount);
            FileTree.remove(folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Mount terminationMessage(Container container, int attempt, Pod pod) {
        Path file = paths.terminationMessage(pod.getMetadata().getUid(), container.getName(), attempt);
        PrivateFiles.directory(Optional.ofNullable(file.getParent()).orElseThrow());
        PrivateFiles.replace(file, new byte[0]);
        setMode(file, 0666);
        String path = container.getTerminationMessagePath();
        return Mount.newBuilder()
                .setContainerPath(path == null || path.isEmpty() ? DEFAULT_TERMINATION_PATH : path)
                .setHostPath(file.toString())
                .build();
    }

    private Mount hosts(PodFields fields) {
        Path file = paths.hostsFile(fields.pod().getMetadata().getUid());
        PrivateFiles.replace(file, HostsFile.of(fields.pod(), fields.podIp()));
        setMode(file, 0644);
        return Mount.newBuilder()
                .setContainerPath("/etc/hosts")
                .setHostPath(file.toString())
                .build();
    }

    /** Resolves a subPath of a volume that only the agent writes. */
    private static Path below(Path volume, String subPath) {
        Path wanted = volume.resolve(subPath).normalize();
        if (!wanted.startsWith(volume) || wanted.equals(volume)) {
            throw refused(subPath);
        }
        try {
            if (!Files.exists(wanted)) {
                throw new StateMeshException(
                        NodeErrors.REFERENCE_MISSING, "subPath '" + subPath + "' is not a file in its volume.");
            }
            if (!wanted.toRealPath().startsWith(volume.toRealPath())) {
                throw refused(subPath);
            }
            // The real path could be replaced by an update before the runtime mounts it.
            return wanted;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static StateMeshException refused(String subPath) {
        return new StateMeshException(
                NodeErrors.POD_REFUSED,
                "subPath '" + subPath + "' leads out of its volume; give a relative path within it.");
    }

    private static Volume named(Pod pod, String name) {
        return pod.getSpec().getVolumes().stream()
                .filter(v -> v.getName().equals(name))
                .findFirst()
                .orElseThrow(() -> new StateMeshException(
                        NodeErrors.REFERENCE_MISSING,
                        "volumeMounts names the volume '" + name + "', which spec.volumes does not have."));
    }

    private static void setMode(Path path, int mode) {
        try {
            Files.setAttribute(path, "unix:mode", mode);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
