// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.endpoints;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import net.statemesh.kube.embedded.crud.ObjectWriter;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.store.StoredObject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes EndpointSlices without touching those of other managers. */
final class SliceWriter {
    private static final Logger LOG = LoggerFactory.getLogger(SliceWriter.class);

    private final ObjectWriter writer;
    private final ResourceType type;
    private final InstantSource clock;

    SliceWriter(ObjectWriter writer, ResourceType type, InstantSource clock) {
        this.writer = writer;
        this.type = type;
        this.clock = clock;
    }

    ObjectStore store() {
        return writer.store();
    }

    String resource() {
        return type.id();
    }

    ObjectKey key(String namespace, String name) {
        return type.key(namespace, name);
    }

    /** Creates or updates a slice. It fills in the name and UID, modifying {@code slice}. */
    void write(ObjectKey key, ObjectNode slice, String manager) {
        StoredObject present = store().get(key);
        if (present == null) {
            slice.put("apiVersion", type.apiVersion()).put("kind", type.kind());
            Meta.of(slice)
                    .put("namespace", key.namespace())
                    .put("name", key.name())
                    .put("uid", UUID.randomUUID().toString())
                    .put("creationTimestamp", Meta.time(clock.instant()))
                    .put("generation", 1);
            writer.create(type, key, slice);
        } else if (isOf(manager, present)) {
            writer.update(type, key, seen -> {
                ObjectNode next = seen.copy();
                List.of("endpoints", "ports").forEach(field -> next.set(field, slice.get(field)));
                Meta.of(next).setAll(Meta.of(slice).deepCopy());
                if (!next.equals(seen.tree())) {
                    Meta.of(next)
                            .put("generation", Meta.of(next).path("generation").asLong(0) + 1);
                }
                return next;
            });
        } else {
            LOG.warn("{} was written by another controller and stays as it is", key);
        }
    }

    /** Returns whether a slice of this manager was removed. */
    boolean remove(ObjectKey key, String manager) {
        StoredObject present = store().get(key);
        return present != null && isOf(manager, present) && writer.remove(present);
    }

    private static boolean isOf(String manager, StoredObject slice) {
        return Meta.labels(slice.head()).path(Slices.MANAGED_BY).asText().equals(manager);
    }
}
