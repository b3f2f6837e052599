// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Mounts;
import net.statemesh.api.files.FileSystemNames;
import org.jspecify.annotations.Nullable;

/**
 * Converts an application's volumes, shared file systems, files, secrets and scratch folders to pod volumes, claims and
 * a ConfigMap.
 */
public final class MountBlueprint {
    private static final int OCTAL = 8;

    private final Application application;
    private final String id;
    private final List<Volume> volumes = new ArrayList<>();
    private final List<VolumeMount> mounts = new ArrayList<>();

    public MountBlueprint(Application application, String id) {
        this.application = application;
        this.id = id;
        ApplicationSpec spec = application.getSpec();
        spec.volumes()
                .forEach(each -> add(
                        each.path(),
                        null,
                        new VolumeBuilder()
                                .withNewPersistentVolumeClaim(
                                        each.claim(application.getMetadata().getName()), false),
                        each.readOnly()));
        spec.scratch()
                .forEach(each -> add(
                        each.path(),
                        null,
                        new VolumeBuilder()
                                .withNewEmptyDir()
                                .withSizeLimit(each.size())
                                .endEmptyDir()));
        spec.secrets()
                .forEach(each -> add(
                        each.path(),
                        fileName(each.path()),
                        new VolumeBuilder()
                                .withNewSecret()
                                .withSecretName(each.secret().name())
                                .addNewItem(each.secret().key(), mode(each.mode(), "400"), fileName(each.path()), null)
                                .endSecret()));
        spec.files().stream()
                .filter(each -> !each.live())
                .forEach(each -> add(each.path(), fileName(each.path()), showing(List.of(each))));
        spec.files().stream()
                .filter(Mounts.File::live)
                .collect(Collectors.groupingBy(Mounts.File::folder, TreeMap::new, Collectors.toList()))
                .forEach((folder, files) -> add(folder, null, showing(files)));
        spec.shared()
                .forEach(each -> add(
                        each.path(),
                        null,
                        new VolumeBuilder()
                                .withNewPersistentVolumeClaim(
                                        FileSystemNames.sharedClaim(each.name()), each.readOnly()),
                        each.readOnly()));
    }

    List<Volume> volumes() {
        return volumes;
    }

    List<VolumeMount> mounts() {
        return mounts;
    }

    /** Builds a claim without an owner, so that it outlives the application. */
    public PersistentVolumeClaim claim(Mounts.Volume volume) {
        ObjectMeta owner = application.getMetadata();
        return new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(owner.getNamespace())
                .withName(volume.claim(owner.getName()))
                .addToLabels(Labels.APPLICATION, owner.getName())
                .endMetadata()
                .withNewSpec()
                .withAccessModes("ReadWriteOnce")
                .withStorageClassName(volume.storageClass())
                .withNewResources()
                .addToRequests("storage", volume.size())
                .endResources()
                .endSpec()
                .build();
    }

    /** All applications that mount the file system use this claim. Its request is nominal, and is not a quota. */
    public PersistentVolumeClaim claim(Mounts.Shared shared) {
        return new PersistentVolumeClaimBuilder()
                .withMetadata(ObjectMetadata.named(
                        application.getMetadata().getNamespace(), FileSystemNames.sharedClaim(shared.name())))
                .withNewSpec()
                .withAccessModes("ReadWriteMany")
                .withNewResources()
                .addToRequests("storage", new Quantity("1Mi"))
                .endResources()
                .endSpec()
                .build();
    }

    /** Builds the ConfigMap with the current files and the earlier ones that replicas still mount. */
    public ConfigMap files(Map<String, String> earlier, List<Pod> replicas) {
        Map<String, String> content = new TreeMap<>(earlier);
        content.keySet()
                .retainAll(replicas.stream()
                        .flatMap(pod -> pod.getSpec().getVolumes().stream())
                        .map(Volume::getConfigMap)
                        .filter(Objects::nonNull)
                        .flatMap(shown -> shown.getItems().stream())
                        .map(KeyToPath::getKey)
                        .collect(Collectors.toSet()));
        application
                .getSpec()
                .files()
                .forEach(file -> content.put(key(file), Base64.getEncoder().encodeToString(file.bytes())));
        return new ConfigMapBuilder()
                .withMetadata(filesMetadata().build())
                .withBinaryData(content)
                .build();
    }

    /** Restricts the pod to nodes that also match one of the given terms. */
    public static PodSpec confined(PodSpec pod, List<NodeSelectorTerm> reach) {
        var required = pod.edit()
                .editOrNewAffinity()
                .editOrNewNodeAffinity()
                .editOrNewRequiredDuringSchedulingIgnoredDuringExecution();
        List<NodeSelectorTerm> both = !required.hasNodeSelectorTerms()
                ? reach
                : required.buildNodeSelectorTerms().stream()
                        .flatMap(own -> reach.stream()
                                .map(term -> own.edit()
                                        .addAllToMatchExpressions(term.getMatchExpressions())
                                        .addAllToMatchFields(term.getMatchFields())
                                        .build()))
                        .toList();
        return required.withNodeSelectorTerms(both)
                .endRequiredDuringSchedulingIgnoredDuringExecution()
                .endNodeAffinity()
                .endAffinity()
                .build();
    }

    /** Keys a non-live file by its content, so that replicas of an earlier release keep their version. */
    private static String key(Mounts.File file) {
        return (file.live() ? "live-" : "file-")
                + UUID.nameUUIDFromBytes(file.live() ? file.path().getBytes(StandardCharsets.UTF_8) : file.bytes());
    }

    private ObjectMetaBuilder filesMetadata() {
        return ApplicationParts.metadata(application, id, "files");
    }

    private VolumeBuilder showing(List<Mounts.File> files) {
        return new VolumeBuilder()
                .withNewConfigMap()
                .withName(filesMetadata().getName())
                .withItems(files.stream()
                        .map(file -> new KeyToPath(key(file), mode(file.mode(), "644"), fileName(file.path()), null))
                        .toList())
                .endConfigMap();
    }

    private void add(String path, @Nullable String subPath, VolumeBuilder volume) {
        add(path, subPath, volume, false);
    }

    private void add(String path, @Nullable String subPath, VolumeBuilder volume, boolean readOnly) {
        String name = "mount-" + volumes.size();
        volumes.add(volume.withName(name).build());
        mounts.add(new VolumeMountBuilder()
                .withName(name)
                .withMountPath(path)
                .withSubPath(subPath)
                .withReadOnly(readOnly ? true : null)
                .build());
    }

    private static int mode(@Nullable String given, String otherwise) {
        return Integer.parseInt(Objects.requireNonNullElse(given, otherwise), OCTAL);
    }

    private static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
