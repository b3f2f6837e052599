// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.application.Absent;
import net.statemesh.api.files.FileSystem;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.files.FileSystemSpec;
import net.statemesh.api.files.FileSystemStatus;
import net.statemesh.api.validation.Violation;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.daemon.Daemon;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Binds each ReadWriteMany or ReadOnlyMany claim of StateMesh's classes to the file system that its name selects, once
 * that has been ready. It creates a missing one only for an unbound claim. The PersistentVolume holds no data. It only
 * names the mount Secret in the claim's project, so that a node can read that Secret while it runs a pod with the
 * claim. This class runs on one background thread, and deletes unclaimed PersistentVolumes, but never a file system.
 */
final class FileSystemClaims implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FileSystemClaims.class);
    private static final Duration INTERVAL = Duration.ofMillis(300);
    private static final Duration AFTER_FAILURE = Duration.ofSeconds(2);
    private static final String STORAGE = "storage";
    private static final String BOUND = "Bound";

    private final ZoneObjects objects;
    private final SharedIndexInformer<FileSystem> fileSystems;
    private final Daemon loop;

    FileSystemClaims(ZoneObjects objects) {
        this.objects = objects;
        fileSystems = objects.client
                .resources(FileSystem.class)
                .inAnyNamespace()
                .runnableInformer(0)
                .exceptionHandler((_, _) -> true);
        fileSystems.start();
        loop = Daemon.start("file-system-claims", Set.of(KubernetesClientException.class), this::turn);
    }

    private Duration turn() {
        if (!objects.isSynced() || !fileSystems.hasSynced()) {
            return INTERVAL;
        }
        List<PersistentVolume> volumes = objects.persistentOf(FileSystemNames.DRIVER);
        List<PersistentVolumeClaim> claims = objects.fileSystemClaims();
        Set<String> claimed = claims.stream().map(FileSystemClaims::volumeName).collect(Collectors.toSet());
        volumes.stream()
                .filter(volume -> !claimed.contains(volume.getMetadata().getName()) && !volume.isMarkedForDeletion())
                .forEach(volume -> objects.client.resource(volume).delete());
        Duration pause = INTERVAL;
        for (PersistentVolumeClaim claim : claims) {
            try {
                if (!claim.isMarkedForDeletion()) {
                    reconcile(claim);
                }
            } catch (KubernetesClientException e) {
                // One project's refusal, such as a quota's, must not hold up the claims of others.
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    LOG.warn(
                            "event=not-bound claim={} cause=\"{}\"", Cache.metaNamespaceKeyFunc(claim), e.getMessage());
                    pause = AFTER_FAILURE;
                }
            }
        }
        return pause;
    }

    private void reconcile(PersistentVolumeClaim claim) {
        String name = FileSystemNames.ofClaim(claim.getMetadata().getName());
        FileSystem fileSystem =
                fileSystems.getStore().getByKey(claim.getMetadata().getNamespace() + "/" + name);
        Optional<String> refusal = refusal(claim);
        if (refusal.isPresent()) {
            new Binding(objects).explain(claim, refusal.get());
        } else if (fileSystem == null) {
            // A claim that was bound must not silently get a new, empty file system.
            if (claim.getSpec().getVolumeName() == null) {
                objects.client.resource(newFileSystem(claim, name)).create();
            }
        } else if (fileSystem.getStatus() != null && fileSystem.getStatus().hasBeenReady()) {
            bind(claim, name);
            followRequest(claim, fileSystem);
        } else {
            String why = Absent.or(
                    Absent.or(fileSystem.getStatus(), FileSystemStatus.NEW).message(), "");
            new Binding(objects).explain(claim, ("the file system '" + name + "' is not ready. " + why).strip());
        }
    }

    private static Optional<String> refusal(PersistentVolumeClaim claim) {
        PersistentVolumeClaimSpec spec = claim.getSpec();
        Optional<Violation> violation = Optional.empty();
        if (spec.getVolumeName() != null && !spec.getVolumeName().equals(volumeName(claim))) {
            violation = Optional.of(new Violation(
                    "spec.volumeName", spec.getVolumeName(), "none, because the claim's name selects the file system"));
        } else if ("Block".equals(spec.getVolumeMode())) {
            violation = Optional.of(new Violation("spec.volumeMode", "Block", "Filesystem"));
        } else if (spec.getDataSource() != null || spec.getDataSourceRef() != null) {
            violation = Optional.of(new Violation("spec.dataSource", "set", "none"));
        }
        return violation.map(Violation::sentence);
    }

    private static FileSystem newFileSystem(PersistentVolumeClaim claim, String name) {
        FileSystem fileSystem = new FileSystem();
        fileSystem.setMetadata(new ObjectMetaBuilder()
                .withNamespace(claim.getMetadata().getNamespace())
                .withName(name)
                .build());
        fileSystem.setSpec(FileSystemSpec.DEFAULT);
        if (!FileSystemNames.isSharedClaim(claim.getMetadata().getName())) {
            fileSystem
                    .getMetadata()
                    .setAnnotations(
                            Map.of(FileSystemNames.CLAIM, claim.getMetadata().getName()));
            fileSystem.setSpec(FileSystemSpec.DEFAULT.withSize(request(claim)));
        }
        return fileSystem;
    }

    /** Raises the quota when the claim for which the file system was created is expanded. */
    private void followRequest(PersistentVolumeClaim claim, FileSystem fileSystem) {
        Quantity size = fileSystem.getSpec().size();
        if (claim.getMetadata()
                        .getName()
                        .equals(fileSystem.getMetadata().getAnnotations().get(FileSystemNames.CLAIM))
                && size != null
                && request(claim).compareTo(size) > 0) {
            FileSystem grown = new FileSystem();
            grown.setMetadata(fileSystem.getMetadata());
            grown.setSpec(fileSystem.getSpec().withSize(request(claim)));
            objects.client.resource(grown).update();
        }
    }

    private void bind(PersistentVolumeClaim claim, String fileSystem) {
        Map<String, Quantity> capacity = Map.of(STORAGE, request(claim));
        String className = Optional.ofNullable(claim.getSpec().getStorageClassName())
                .or(() ->
                        objects.classOf(claim).map(found -> found.getMetadata().getName()))
                .orElse(null);
        Binding binding = new Binding(objects);
        PersistentVolume volume = objects.persistent(volumeName(claim))
                .orElseGet(() -> objects.client
                        .resource(newVolume(claim, fileSystem, className))
                        .create());
        volume = binding.update(
                volume,
                volume.edit().editSpec().withCapacity(capacity).endSpec().build());
        binding.setPhase(volume, BOUND);
        PersistentVolumeClaim named = binding.update(
                claim,
                claim.edit()
                        .editMetadata()
                        .removeFromAnnotations(VolumeNames.WAITS_FOR)
                        .endMetadata()
                        .editSpec()
                        .withVolumeName(volumeName(claim))
                        .withStorageClassName(className)
                        .endSpec()
                        .build());
        binding.updateStatus(
                named,
                named.edit()
                        .editOrNewStatus()
                        .withPhase(BOUND)
                        .withCapacity(capacity)
                        .withAccessModes(claim.getSpec().getAccessModes())
                        .endStatus()
                        .build());
    }

    private static PersistentVolume newVolume(
            PersistentVolumeClaim claim, String fileSystem, @Nullable String className) {
        ObjectMeta owner = claim.getMetadata();
        List<String> modes = claim.getSpec().getAccessModes();
        return new PersistentVolumeBuilder()
                .withNewMetadata()
                .withName(volumeName(claim))
                .endMetadata()
                .withNewSpec()
                .withPersistentVolumeReclaimPolicy("Retain")
                .withVolumeMode("Filesystem")
                .withCapacity(Map.of(STORAGE, request(claim)))
                .withAccessModes(modes)
                .withMountOptions(modes.equals(List.of("ReadOnlyMany")) ? List.of("ro") : List.of())
                .withStorageClassName(className)
                .withNewClaimRef()
                .withApiVersion("v1")
                .withKind(claim.getKind())
                .withNamespace(owner.getNamespace())
                .withName(owner.getName())
                .withUid(owner.getUid())
                .endClaimRef()
                .withNewCsi()
                .withDriver(FileSystemNames.DRIVER)
                .withVolumeHandle(volumeName(claim))
                .withNewNodePublishSecretRef(FileSystemNames.mountSecret(fileSystem), owner.getNamespace())
                .endCsi()
                .endSpec()
                .build();
    }

    static String volumeName(PersistentVolumeClaim claim) {
        return FileSystemNames.persistentVolume(claim.getMetadata().getUid());
    }

    private static Quantity request(PersistentVolumeClaim claim) {
        return Objects.requireNonNull(
                claim.getSpec().getResources().getRequests().get(STORAGE));
    }

    @Override
    public void close() {
        loop.close();
        fileSystems.stop();
    }
}
