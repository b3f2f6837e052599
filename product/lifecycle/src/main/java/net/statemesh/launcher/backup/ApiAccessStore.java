// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import net.statemesh.api.SystemNames;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.machine.Json;

/** The API server of a control machine whose controllers are not running. */
record ApiAccessStore(KubernetesClient administrator) implements AccessObjects.Store {
    @Override
    public String origin() {
        return Optional.ofNullable(administrator
                        .namespaces()
                        .withName(SystemNames.NAMESPACE)
                        .get())
                .map(namespace -> namespace.getMetadata().getUid())
                .orElse("");
    }

    @Override
    public List<ObjectNode> list(AccessKind kind) throws IOException {
        return Json.standard()
                .readTree(administrator.raw(kind.listPath(), "GET", null))
                .path("items")
                .valueStream()
                .map(ObjectNode.class::cast)
                .toList();
    }

    @Override
    public void put(AccessKind kind, ObjectNode object) throws IOException {
        if (!AccessObjects.uid(object).isEmpty()) {
            update(kind, object, present -> present.setAll(object.deepCopy().<ObjectNode>without("metadata")));
        } else if (administrator.raw(path(kind, object)) == null) {
            administrator.raw(kind.collection(AccessObjects.namespace(object)), "POST", object.toString());
        }
    }

    @Override
    public void delete(AccessKind kind, ObjectNode object) throws IOException {
        if (object.at("/metadata/finalizers").size() > 0) {
            update(kind, object, present -> present.withObject("/metadata").remove("finalizers"));
        }
        if (administrator.raw(path(kind, object)) != null) {
            administrator.raw(path(kind, object), "DELETE", null);
        }
    }

    private void update(AccessKind kind, ObjectNode object, Consumer<ObjectNode> change) throws IOException {
        String stored = administrator.raw(path(kind, object));
        if (stored != null) {
            ObjectNode present = (ObjectNode) Json.standard().readTree(stored);
            change.accept(present);
            administrator.raw(path(kind, object), "PUT", present.toString());
        }
    }

    private static String path(AccessKind kind, JsonNode object) {
        return kind.collection(AccessObjects.namespace(object)) + "/" + ApiPaths.encode(AccessObjects.name(object));
    }
}
