// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.endpoints;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.kube.embedded.crud.Follower;
import net.statemesh.kube.embedded.crud.ObjectWriter;
import net.statemesh.kube.embedded.crud.OwnObjects;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.resource.ResourceRegistry;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.ObjectStore;
import net.statemesh.kube.embedded.store.StoredObject;

/**
 * Keeps Endpoints and EndpointSlices in sync, because nodes read only slices while many tools know only Endpoints. A
 * Service with a selector gets Endpoints from its slices. One without a selector gets slices from its user-written
 * Endpoints.
 */
public final class EndpointsMirror implements AutoCloseable {

    private static final int MAX_SUBSETS = 100;

    private static final String MIRROR = "endpointslicemirroring-controller.k8s.io";
    private static final String SERVICES = "services";

    private final ObjectStore store;
    private final OwnObjects objects;
    private final ResourceType endpoints;
    private final SliceWriter slices;
    private final Follower<ObjectKey> follower;

    public EndpointsMirror(ObjectWriter writer, ResourceRegistry registry, InstantSource clock) {
        store = writer.store();
        objects = new OwnObjects(writer, clock);
        endpoints = registry.builtin("", "endpoints");
        slices = new SliceWriter(writer, registry.builtin("discovery.k8s.io", "endpointslices"), clock);
        follower = new Follower<>("endpoints-mirror", store, this::examine);
        for (String resource : List.of(SERVICES, endpoints.id())) {
            follower.follow(
                    resource,
                    change -> Optional.of(
                            service(change.object(), change.object().key().name())));
        }
        follower.follow(
                slices.resource(),
                change -> Optional.of(service(
                        change.object(),
                        Meta.labels(change.object().head())
                                .path(Slices.SERVICE_NAME)
                                .asText())));
        store.list(SERVICES, "").objects().forEach(service -> follower.lookAt(service.key()));
    }

    private static ObjectKey service(StoredObject beside, String name) {
        return new ObjectKey(SERVICES, beside.key().namespace(), name);
    }

    private void examine(ObjectKey key) {
        StoredObject service = store.get(key);
        if (service == null || Meta.deleting(service.head())) {
            return; // Garbage collection deletes its dependents.
        }
        boolean selects = !service.tree().at("/spec/selector").isEmpty();
        StoredObject written = store.get(endpoints.key(key.namespace(), key.name()));
        boolean isMirrored = !selects
                && written != null
                && !Meta.labels(written.head())
                        .path("endpointslice.kubernetes.io/skip-mirror")
                        .asText()
                        .equals("true");
        mirror(service, isMirrored && written != null ? written.tree().path("subsets") : Json.array());
        if (selects) {
            summarize(service);
        }
    }

    private void mirror(StoredObject service, JsonNode subsets) {
        int number = 0;
        for (JsonNode subset : subsets.valueStream().limit(MAX_SUBSETS).toList()) {
            ObjectNode slice = Subsets.slice(subset);
            Slices.belongsTo(slice, service.tree())
                    .put(Slices.SERVICE_NAME, service.key().name())
                    .put(Slices.MANAGED_BY, MIRROR);
            slices.write(slice(service, ".mirror-", number++), slice, MIRROR);
        }
        while (slices.remove(slice(service, ".mirror-", number), MIRROR)) {
            number++;
        }
    }

    private void summarize(StoredObject service) {
        List<ObjectNode> own = Stream.iterate(0, number -> number + 1)
                .map(number -> store.get(slice(service, "-", number)))
                .takeWhile(Objects::nonNull)
                .map(StoredObject::tree)
                .toList();
        ObjectNode wanted = Json.object();
        Slices.belongsTo(wanted, service.tree()).put("endpoints.kubernetes.io/managed-by", "endpoint-controller");
        ArrayNode subsets = Subsets.of(own);
        ObjectKey key = endpoints.key(service.key().namespace(), service.key().name());
        objects.createUnlessThere(
                endpoints,
                key,
                subsets.isEmpty() ? wanted.deepCopy() : wanted.deepCopy().set("subsets", subsets));
        objects.update(endpoints, key, next -> {
            Meta.of(next).setAll(Meta.of(wanted));
            next.remove("subsets");
            if (!subsets.isEmpty()) {
                next.set("subsets", subsets);
            }
        });
    }

    private ObjectKey slice(StoredObject service, String infix, int number) {
        return slices.key(service.key().namespace(), service.key().name() + infix + number);
    }

    @Override
    public void close() {
        follower.close();
    }
}
