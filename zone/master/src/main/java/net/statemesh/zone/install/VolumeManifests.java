// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.volume.VolumeNames;

/** What a zone needs whose nodes run StateMesh's own storage service. */
public final class VolumeManifests {
    private VolumeManifests() {}

    public static List<HasMetadata> all() {
        List<HasMetadata> all = new ArrayList<>();
        all.add(new NamespaceBuilder()
                .withNewMetadata()
                .withName(VolumeNames.KEY_NAMESPACE)
                .endMetadata()
                .build());
        all.addAll(Roles.ofVolumeController());
        all.add(storageClass("standard", "3", "any")
                .edit()
                .editMetadata()
                .addToAnnotations(VolumeNames.DEFAULT_CLASS, "true")
                .endMetadata()
                .build());
        all.add(storageClass("two-copies", "2", "any"));
        all.add(storageClass("fast", "3", "fast"));
        return List.copyOf(all);
    }

    private static StorageClass storageClass(String name, String copies, String disks) {
        return new StorageClassBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withProvisioner(VolumeNames.DRIVER)
                .withAllowVolumeExpansion(true)
                .withReclaimPolicy("Retain")
                .withVolumeBindingMode("Immediate")
                .addToParameters("copies", copies)
                .addToParameters("disks", disks)
                .build();
    }
}
