// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.project.Project;
import net.statemesh.api.project.ProjectTrust;
import net.statemesh.api.volume.Volume;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.block.catalog.Host;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.storage.catalog.Question;
import net.statemesh.storage.head.VolumeKey;
import net.statemesh.storage.mount.CsiDriver;

/**
 * The controller's cached view of the Kubernetes API. Only {@link #secret} bypasses the caches. Thread-safe. The caches
 * are incomplete until {@link #isSynced}, and lag behind writes. Callers must not modify the returned objects.
 */
final class ZoneObjects implements AutoCloseable {
    private static final String BY_FINGERPRINT = "fingerprint";

    final KubernetesClient client;

    private final List<SharedIndexInformer<?>> informers = new ArrayList<>();
    private final SharedIndexInformer<PersistentVolumeClaim> claims;
    private final SharedIndexInformer<PersistentVolume> persistent;
    private final SharedIndexInformer<StorageClass> classes;
    private final SharedIndexInformer<Volume> volumes;
    private final SharedIndexInformer<Node> nodes;
    private final SharedIndexInformer<ResourceQuota> quotas;
    private final SharedIndexInformer<Secret> keys;
    private final SharedIndexInformer<Project> projects;

    ZoneObjects(KubernetesClient client) {
        this.client = client;
        claims = follow(client.persistentVolumeClaims().inAnyNamespace());
        persistent = follow(client.persistentVolumes());
        classes = follow(client.resources(StorageClass.class));
        volumes = follow(client.resources(Volume.class).inAnyNamespace());
        nodes = follow(client.nodes());
        quotas = follow(client.resourceQuotas().inAnyNamespace());
        keys = follow(client.secrets().inNamespace(VolumeNames.KEY_NAMESPACE));
        keys.addIndexers(Map.of(BY_FINGERPRINT, ZoneObjects::fingerprint));
        projects = client.resources(Project.class).runnableInformer(0).exceptionHandler((_, _) -> true);
        informers.forEach(SharedIndexInformer::start);
    }

    private <T> SharedIndexInformer<T> follow(Informable<T> resources) {
        SharedIndexInformer<T> informer = resources.runnableInformer(0).exceptionHandler((_, _) -> true);
        informers.add(informer);
        return informer;
    }

    /** Calls the listener after each change of a cache. It must not block. */
    void onChange(Runnable listener) {
        informers.forEach(informer -> informer.addEventHandler(new ResourceEventHandler<Object>() {
            @Override
            public void onAdd(Object added) {
                listener.run();
            }

            @Override
            public void onUpdate(Object before, Object after) {
                listener.run();
            }

            @Override
            public void onDelete(Object deleted, boolean isFinalStateUnknown) {
                listener.run();
            }
        }));
    }

    /** Projects matter only for their lowest tier, so they are watched from the first unvouched node on. */
    boolean isSynced() {
        if (!informers.stream().allMatch(SharedIndexInformer::hasSynced)) {
            return false;
        }
        if (nodes().stream().allMatch(node -> TrustTier.of(node) == TrustTier.VOUCHED)) {
            return true;
        }
        var _ = projects.start(); // Further calls have no effect.
        return projects.hasSynced();
    }

    Host.Tier lowestTier(String project) {
        return Standings.tier(ProjectTrust.of(projects.getStore().getByKey(project)));
    }

    /** Returns the claims for StateMesh volumes, including bound ones whose class was deleted. */
    List<PersistentVolumeClaim> claims() {
        return claims.getStore().list().stream()
                .filter(claim -> !FileSystemNames.serves(claim.getSpec().getAccessModes()))
                .filter(claim -> classOf(claim).isPresent()
                        || volume(
                                        claim.getMetadata().getNamespace(),
                                        String.valueOf(claim.getSpec().getVolumeName()))
                                .isPresent())
                .toList();
    }

    List<PersistentVolumeClaim> allClaims(String project) {
        return claims.getIndexer().byIndex(Cache.NAMESPACE_INDEX, project);
    }

    /** Returns the claims that get a file system instead of a volume. */
    List<PersistentVolumeClaim> fileSystemClaims() {
        return claims.getStore().list().stream()
                .filter(claim -> FileSystemNames.serves(claim.getSpec().getAccessModes()))
                .filter(claim -> classOf(claim).isPresent()
                        || persistent(FileSystemClaims.volumeName(claim)).isPresent())
                .toList();
    }

    List<PersistentVolume> persistentOf(String driver) {
        return persistent.getStore().list().stream()
                .filter(volume -> volume.getSpec().getCsi() != null
                        && driver.equals(volume.getSpec().getCsi().getDriver()))
                .toList();
    }

    Optional<StorageClass> classOf(PersistentVolumeClaim claim) {
        String named = claim.getSpec().getStorageClassName();
        return classes.getStore().list().stream()
                .filter(each -> named == null
                        ? "true".equals(each.getMetadata().getAnnotations().get(VolumeNames.DEFAULT_CLASS))
                        : each.getMetadata().getName().equals(named))
                .filter(each -> each.getProvisioner().equals(VolumeNames.DRIVER))
                .findFirst();
    }

    List<Volume> volumes() {
        return volumes.getStore().list();
    }

    List<Volume> volumes(String project) {
        return volumes.getIndexer().byIndex(Cache.NAMESPACE_INDEX, project);
    }

    Set<String> projectsWithQuotas() {
        return quotas.getStore().list().stream()
                .map(quota -> quota.getMetadata().getNamespace())
                .collect(Collectors.toSet());
    }

    Optional<ResourceQuota> quota(String project, String name) {
        return Optional.ofNullable(quotas.getStore().getByKey(project + "/" + name));
    }

    Optional<Volume> volume(String project, String id) {
        return Optional.ofNullable(volumes.getStore().getByKey(project + "/" + id));
    }

    /** Whether any project has a volume with this id that is not deleted. */
    boolean exists(String id) {
        return volumes().stream()
                .anyMatch(volume -> volume.getMetadata().getName().equals(id)
                        && (volume.getStatus() == null
                                || volume.getStatus().deletedAt().isEmpty()));
    }

    Optional<PersistentVolume> persistent(String id) {
        return Optional.ofNullable(persistent.getStore().getByKey(id));
    }

    /** Returns whether any volume is being restored from a matching source. */
    boolean isSource(Predicate<String> fits) {
        return volumes().stream()
                .map(Volume::getStatus)
                .filter(Objects::nonNull)
                .map(VolumeStatus::source)
                .anyMatch(fits);
    }

    List<Node> nodes() {
        return nodes.getStore().list();
    }

    Map<String, Question.Standing> standings() {
        return Standings.of(nodes(), Instant.now());
    }

    boolean hasKey(VolumeState volume) {
        return keys.getIndexer().byIndex(BY_FINGERPRINT, volume.keyCheck()).stream()
                .anyMatch(secret -> secret.getMetadata().getName().equals(volume.id()));
    }

    private static List<String> fingerprint(Secret secret) {
        try {
            byte[] key = Base64.getDecoder().decode(secret.getData().getOrDefault(CsiDriver.KEY, ""));
            return List.of(new VolumeKey(new String(key, StandardCharsets.UTF_8)).check());
        } catch (IllegalArgumentException _) {
            return List.of();
        }
    }

    Optional<byte[]> secret(String namespace, String name, String key) {
        return Optional.ofNullable(
                        client.secrets().inNamespace(namespace).withName(name).get())
                .map(Secret::getData)
                .map(data -> data.get(key))
                .map(Base64.getDecoder()::decode);
    }

    @Override
    public void close() {
        informers.forEach(SharedIndexInformer::stop);
        projects.stop();
    }
}
