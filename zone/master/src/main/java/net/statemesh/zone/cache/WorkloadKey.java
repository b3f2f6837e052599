// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.cache;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.plan.workload.Workload;

/** Identifies a workload. */
public record WorkloadKey(Workload kind, String namespace, String name) {
    public static WorkloadKey of(Workload kind, HasMetadata object) {
        return new WorkloadKey(
                kind, object.getMetadata().getNamespace(), object.getMetadata().getName());
    }

    /** The workload that controls an object. */
    public static Optional<WorkloadKey> above(HasMetadata object) {
        return Metadata.controller(object)
                .flatMap(owner -> Workload.ofKind(owner.getKind())
                        .filter(kind -> HasMetadata.getApiVersion(kind.type()).equals(owner.getApiVersion()))
                        .map(kind -> new WorkloadKey(kind, object.getMetadata().getNamespace(), owner.getName())));
    }

    /** Reverses {@link #asOwner}, or returns empty for an application's key. */
    public static Optional<WorkloadKey> ofOwner(ObjectKey owner) {
        String[] parts = owner.name().split("/", 2);
        return parts.length == 1
                ? Optional.empty()
                : Workload.ofKind(parts[0]).map(kind -> new WorkloadKey(kind, owner.namespace(), parts[1]));
    }

    /** Returns a key named {@code KIND/NAME}, which cannot collide with an application's name. */
    public ObjectKey asOwner() {
        return new ObjectKey(namespace, kind.kind() + "/" + name);
    }

    @Override
    public String toString() {
        return asOwner().toString();
    }
}
