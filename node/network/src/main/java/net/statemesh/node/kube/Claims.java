// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.kube;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Map;
import java.util.Optional;

/** What the API says of the volumes that pods claim. By default there are none. */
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
