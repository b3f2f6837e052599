// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.CSIDriverBuilder;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.files.FileSystemNames;
import net.statemesh.api.volume.VolumeNames;

/** The objects that a zone needs for StateMesh's storage service. */
public final class VolumeManifests {
    private static final String PREFIX = "statemesh-";

    private VolumeManifests() {}

    /** Returns the objects for a local zone. */
    public static List<HasMetadata> all() {
        return besides(List.of());
    }

    /** Returns the objects, including pods, for a cluster that already has the given storage classes. */
    public static List<HasMetadata> onCluster(
            ZoneSettings zone, String image, StorageSettings storage, List<StorageClass> present) {
        List<HasMetadata> all = new ArrayList<>(besides(present));
        all.addAll(VolumeRoles.ofStoragePods());
        all.add(driver());
        all.add(StoragePods.services(zone, image, storage));
        all.add(StoragePods.controller(image, storage));
        return List.copyOf(all);
    }

    /**
     * Returns the objects for a zone whose storage services are host services. The ConfigMap lists its control
     * machines.
     */
    public static List<HasMetadata> onControlMachines(String machinesConfigMap) {
        List<HasMetadata> all = new ArrayList<>(all());
        all.addAll(HostStorageRoles.all(machinesConfigMap));
        all.add(filesDriver());
        all.add(withPodInfo(driver()));
        return List.copyOf(all);
    }

    /**
     * Live migration needs the driver to know which pod mounts a volume. Before Kubernetes 1.29, an upgrade cannot
     * change this field.
     */
    static HasMetadata withPodInfo(HasMetadata object) {
        return object instanceof CSIDriver driver
                        && driver.getMetadata().getName().equals(VolumeNames.DRIVER)
                ? driver.edit().editSpec().withPodInfoOnMount(true).endSpec().build()
                : object;
    }

    /**
     * With attachments, Kubernetes would wait six minutes for a dead node. The driver itself excludes a second node.
     */
    private static HasMetadata driver() {
        return new CSIDriverBuilder()
                .withMetadata(ObjectMetadata.named(VolumeNames.DRIVER))
                .withNewSpec()
                .withAttachRequired(false)
                .endSpec()
                .build();
    }

    /**
     * A mount belongs to one pod, and cannot serve requests before that pod's sandbox exists. The kubelet must not
     * change its files.
     */
    private static HasMetadata filesDriver() {
        return new CSIDriverBuilder()
                .withMetadata(ObjectMetadata.named(FileSystemNames.DRIVER))
                .withNewSpec()
                .withAttachRequired(false)
                .withPodInfoOnMount(true)
                .withFsGroupPolicy("None")
                .endSpec()
                .build();
    }

    /**
     * Leaves other provisioners' classes and default alone. A class whose name is taken gets a prefix, and keeps it
     * afterwards.
     */
    private static List<HasMetadata> besides(List<StorageClass> present) {
        List<ObjectMeta> others = present.stream()
                .filter(each -> !each.getProvisioner().equals(VolumeNames.DRIVER))
                .map(StorageClass::getMetadata)
                .toList();
        UnaryOperator<String> free = name -> others.stream()
                                .anyMatch(each -> each.getName().equals(name))
                        || present.stream()
                                .anyMatch(each -> each.getMetadata().getName().equals(PREFIX + name))
                ? PREFIX + name
                : name;
        boolean isDefault = others.stream()
                .noneMatch(each -> "true".equals(each.getAnnotations().get(VolumeNames.DEFAULT_CLASS)));
        List<HasMetadata> all = new ArrayList<>();
        all.add(new NamespaceBuilder()
                .withMetadata(ObjectMetadata.named(VolumeNames.KEY_NAMESPACE))
                .build());
        all.addAll(VolumeRoles.ofVolumeController());
        all.add(storageClass(free.apply("standard"), "3", "any")
                .edit()
                .editMetadata()
                .addToAnnotations(VolumeNames.DEFAULT_CLASS, Boolean.toString(isDefault))
                .endMetadata()
                .build());
        all.add(storageClass(free.apply("two-copies"), "2", "any"));
        all.add(storageClass(free.apply("fast"), "3", "fast"));
        return List.copyOf(all);
    }

    private static StorageClass storageClass(String name, String copies, String disks) {
        return new StorageClassBuilder()
                .withMetadata(ObjectMetadata.named(name))
                .withProvisioner(VolumeNames.DRIVER)
                .withAllowVolumeExpansion(true)
                .withReclaimPolicy("Retain")
                .withVolumeBindingMode("Immediate")
                .addToParameters("copies", copies)
                .addToParameters("disks", disks)
                .build();
    }
}
