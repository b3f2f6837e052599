// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.Map;
import java.util.Objects;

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

    public static Map<String, String> labels(HasMetadata object) {
        return Objects.requireNonNullElse(object.getMetadata().getLabels(), Map.of());
    }

    public static Map<String, String> annotations(HasMetadata object) {
        return Objects.requireNonNullElse(object.getMetadata().getAnnotations(), Map.of());
    }

    /** The resource versions of one object are increasing numbers (KEP-5504). */
    public static long version(HasMetadata object) {
        return Long.parseLong(object.getMetadata().getResourceVersion());
    }
}
