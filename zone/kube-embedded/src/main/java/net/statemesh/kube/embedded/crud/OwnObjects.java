// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.crud;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.InstantSource;
import java.util.UUID;
import java.util.function.Consumer;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.ObjectKey;

/** Writes the server's own objects, bypassing validation and admission. */
public final class OwnObjects {

    private final ObjectWriter writer;
    private final InstantSource clock;

    public OwnObjects(ObjectWriter writer, InstantSource clock) {
        this.writer = writer;
        this.clock = clock;
    }

    /** Creates the object if it is missing, filling in its kind, name and UID in place. */
    public void createUnlessThere(ResourceType type, ObjectKey key, ObjectNode object) {
        if (writer.store().get(key) != null) {
            return;
        }
        object.put("apiVersion", type.apiVersion()).put("kind", type.kind());
        ObjectNode metadata = Meta.of(object);
        metadata.put("name", key.name())
                .put("uid", UUID.randomUUID().toString())
                .put("creationTimestamp", Meta.time(clock.instant()));
        if (type.namespaced()) {
            metadata.put("namespace", key.namespace());
        }
        try {
            writer.create(type, key, object);
        } catch (ApiException e) {
            if (!e.reason().equals("AlreadyExists")) {
                throw e;
            }
        }
    }

    /** Creates the object, or overwrites its fields and labels. Other metadata is preserved. */
    public void keep(ResourceType type, ObjectKey key, ObjectNode wanted) {
        createUnlessThere(type, key, wanted.deepCopy());
        update(type, key, next -> {
            next.setAll(wanted.deepCopy().<ObjectNode>without("metadata"));
            if (Meta.labels(wanted) instanceof ObjectNode labels) {
                Json.child(Meta.of(next), "labels").setAll(labels);
            }
        });
    }

    public void update(ResourceType type, ObjectKey key, Consumer<ObjectNode> change) {
        writer.update(type, key, seen -> {
            ObjectNode next = seen.copy();
            change.accept(next);
            return next;
        });
    }
}
