// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.exact;

import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.function.Supplier;

/** Writes the status of a custom resource. A write fails with a conflict if the object has changed since it was read. */
public final class ExactStatus {
    private ExactStatus() {}

    /** Sends a new object, because {@code seen} may belong to a cache. Returns the API server's response. */
    public static <P, S, T extends CustomResource<P, S>> T write(
            KubernetesClient client, Supplier<T> kind, T seen, S status) {
        T changed = kind.get();
        changed.setMetadata(seen.getMetadata());
        changed.setSpec(seen.getSpec());
        changed.setStatus(status);
        return client.resource(changed).updateStatus();
    }
}
