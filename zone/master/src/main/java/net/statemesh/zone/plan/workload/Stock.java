// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;

/**
 * A read-only view of cached objects, which callers must not modify. Cluster-scoped objects have an empty namespace.
 */
public interface Stock {
    <T extends HasMetadata> Optional<T> find(Class<T> kind, String namespace, String name);

    <T extends HasMetadata> List<T> all(Class<T> kind, String namespace);

    /** Returns the objects whose controller has this UID, or the orphans for an empty UID. */
    <T extends HasMetadata> List<T> controlledBy(Class<T> kind, String namespace, String uid);

    /** Returns the object's controller if it exists and has this kind. */
    default <T extends HasMetadata> Optional<T> controllerOf(HasMetadata object, Class<T> kind) {
        return Metadata.controller(object)
                .flatMap(owner -> find(kind, object.getMetadata().getNamespace(), owner.getName())
                        .filter(found ->
                                owner.getUid().equals(found.getMetadata().getUid())));
    }
}
