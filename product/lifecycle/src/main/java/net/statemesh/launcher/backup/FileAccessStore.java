// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import net.statemesh.api.SystemNames;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.StoreFile;
import net.statemesh.machine.Json;

/** The store of a local zone that is not running. */
record FileAccessStore(StoreFile file, Instant now) implements AccessObjects.Store {
    @Override
    public String origin() throws IOException {
        ObjectKey zone = new ObjectKey("namespaces", "", SystemNames.NAMESPACE);
        return file.keys(zone.resource()).contains(zone) ? AccessObjects.uid(read(zone)) : "";
    }

    @Override
    public List<ObjectNode> list(AccessKind kind) throws IOException {
        List<ObjectNode> objects = new ArrayList<>();
        for (ObjectKey key : file.keys(kind.resource())) {
            ObjectNode object = read(key);
            if (kind.includes(object)) {
                objects.add(object);
            }
        }
        return objects;
    }

    @Override
    public void put(AccessKind kind, ObjectNode object) throws IOException {
        if (AccessObjects.uid(object).isEmpty()) {
            ObjectNode created = object.deepCopy();
            created.withObject("/metadata")
                    .put("uid", UUID.randomUUID().toString())
                    .put(
                            "creationTimestamp",
                            now.truncatedTo(ChronoUnit.SECONDS).toString());
            file.create(key(kind, object), created);
        } else {
            file.replace(key(kind, object), Json.bytes(object));
        }
    }

    @Override
    public void delete(AccessKind kind, ObjectNode object) throws IOException {
        file.delete(key(kind, object));
    }

    private ObjectNode read(ObjectKey key) throws IOException {
        return (ObjectNode) Json.standard().readTree(file.read(key));
    }

    private static ObjectKey key(AccessKind kind, JsonNode object) {
        return new ObjectKey(kind.resource(), AccessObjects.namespace(object), AccessObjects.name(object));
    }
}
