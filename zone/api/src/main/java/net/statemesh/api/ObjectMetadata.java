// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;

/** Builds and reads the metadata of Kubernetes objects. */
public final class ObjectMetadata {
    private ObjectMetadata() {}

    public static ObjectMeta named(String name) {
        return new ObjectMetaBuilder().withName(name).build();
    }

    public static ObjectMeta named(String namespace, String name) {
        return new ObjectMetaBuilder().withNamespace(namespace).withName(name).build();
    }

    /** Returns a controller reference that does not block the owner's deletion. */
    public static OwnerReference controllerReference(HasMetadata owner) {
        ObjectMeta metadata = owner.getMetadata();
        return new OwnerReference(
                owner.getApiVersion(), null, true, owner.getKind(), metadata.getName(), metadata.getUid());
    }
}
