// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.kube;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Map;
import java.util.Optional;

/** Reads the API objects behind a pod's volume claims. The default methods find nothing. */
public interface Claims {
    default Optional<PersistentVolumeClaim> claim(String namespace, String name) {
        return Optional.empty();
    }

    default Optional<PersistentVolume> volume(String name) {
        return Optional.empty();
    }

    default Optional<Map<String, byte[]>> secret(String namespace, String name) {
        return Optional.empty();
    }
}
