// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Optional;

/** The objects that a master knows of. Nobody changes what it gives; the namespace of a node or a project is empty. */
public interface Stock {
    <T extends HasMetadata> Optional<T> find(Class<T> kind, String namespace, String name);

    <T extends HasMetadata> List<T> all(Class<T> kind, String namespace);

    /** Those whose controller has this uid; for an empty one, those that have no controller. */
    <T extends HasMetadata> List<T> controlledBy(Class<T> kind, String namespace, String uid);

    /** The controller of an object, if it is of this kind and still there. */
    default <T extends HasMetadata> Optional<T> controllerOf(HasMetadata object, Class<T> kind) {
        return Metadata.controller(object)
                .flatMap(owner -> find(kind, object.getMetadata().getNamespace(), owner.getName())
                        .filter(found ->
                                owner.getUid().equals(found.getMetadata().getUid())));
    }
}
