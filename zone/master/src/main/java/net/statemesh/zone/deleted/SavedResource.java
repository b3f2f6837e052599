// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.deleted;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import net.statemesh.api.deleted.DeletedStore;

/** Converts between a store's resource and the JSON that its DeletedStore keeps. */
public final class SavedResource {
    private static final KubernetesSerialization SERIALIZATION = new KubernetesSerialization();

    private SavedResource() {}

    /** Returns the resource as it is to be restored: unobserved, and without the requests of its deletion. */
    static String of(HasMetadata store) {
        ObjectNode saved = SERIALIZATION.convertValue(store, ObjectNode.class);
        saved.withObjectProperty("metadata").retain("namespace", "name", "labels", "annotations");
        saved.withObjectProperty("spec").remove(List.of("deleteObjects", "deleteBackups"));
        saved.withObjectProperty("status")
                .put("phase", "Unavailable")
                .remove(List.of("reason", "message", "observedGeneration", "conditions"));
        return saved.toString();
    }

    static ObjectNode tree(DeletedStore deleted) {
        return SERIALIZATION.unmarshal(deleted.getStatus().resource(), ObjectNode.class);
    }

    static HasMetadata typed(DeletedStore deleted, ObjectNode resource) {
        return SERIALIZATION.convertValue(resource, deleted.getStatus().kind().type());
    }

    public static <T extends HasMetadata> T read(DeletedStore deleted, Class<T> type) {
        return SERIALIZATION.convertValue(tree(deleted), type);
    }
}
