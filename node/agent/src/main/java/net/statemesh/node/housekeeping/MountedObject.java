// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.housekeeping;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A ConfigMap or Secret that a pod mounts. */
record MountedObject(Kind kind, String namespace, String name) {
    enum Kind {
        CONFIG_MAP("ConfigMap"),
        SECRET("Secret");

        private final String word;

        Kind(String word) {
            this.word = word;
        }

        /** Returns the kind's name in the API. */
        String word() {
            return word;
        }
    }

    /** Returns all objects that the pod's volumes refer to. */
    static Set<MountedObject> of(Pod pod) {
        Set<MountedObject> found = new HashSet<>();
        pod.getSpec().getVolumes().forEach(volume -> {
            if (volume.getConfigMap() != null) {
                add(found, Kind.CONFIG_MAP, pod, volume.getConfigMap().getName());
            }
            if (volume.getSecret() != null) {
                add(found, Kind.SECRET, pod, volume.getSecret().getSecretName());
            }
            if (volume.getProjected() != null) {
                volume.getProjected().getSources().forEach(source -> projected(found, pod, source));
            }
        });
        return found;
    }

    private static void projected(Set<MountedObject> found, Pod pod, VolumeProjection source) {
        if (source.getConfigMap() != null) {
            add(found, Kind.CONFIG_MAP, pod, source.getConfigMap().getName());
        }
        if (source.getSecret() != null) {
            add(found, Kind.SECRET, pod, source.getSecret().getName());
        }
    }

    private static void add(Set<MountedObject> found, Kind kind, Pod pod, @Nullable String name) {
        if (name != null) {
            found.add(new MountedObject(kind, pod.getMetadata().getNamespace(), name));
        }
    }
}
