// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.endpoints;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import net.statemesh.kube.embedded.crud.ObjectWriter;
import net.statemesh.kube.embedded.object.Json;
import net.statemesh.kube.embedded.object.Meta;
import net.statemesh.kube.embedded.resource.ResourceType;
import net.statemesh.kube.embedded.status.ApiException;
import net.statemesh.kube.embedded.store.Change;
import net.statemesh.kube.embedded.store.ChangeListener;
import net.statemesh.kube.embedded.store.DirtySet;
import net.statemesh.kube.embedded.store.ObjectKey;
import net.statemesh.kube.embedded.store.StoredObject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Maintains the EndpointSlices of Services with a selector, on one worker thread. */
public final class EndpointController implements ChangeListener, AutoCloseable {
    private static final String SERVICES = "services";
    private static final String PODS = "pods";
    private static final Logger LOG = LoggerFactory.getLogger(EndpointController.class);

    private final SliceWriter writer;
    private final DirtySet<ObjectKey> dirty = new DirtySet<>();
    /** The Services that selected each pod, which need an update when its labels change. Only the worker uses it. */
    private final Map<ObjectKey, Set<ObjectKey>> servicesOfPods = new HashMap<>();

    private final Thread worker = Thread.ofPlatform().name("endpoints").daemon().unstarted(this::run);

    public EndpointController(ObjectWriter writer, ResourceType slices, InstantSource clock) {
        this.writer = new SliceWriter(writer, slices, clock);
    }

    public void start() {
        writer.store()
                .listAndSubscribe(
                        PODS,
                        "",
                        present -> {
                            present.objects().forEach(pod -> dirty.add(pod.key()));
                            return true;
                        },
                        this);
        writer.store()
                .listAndSubscribe(
                        SERVICES,
                        "",
                        present -> {
                            present.objects().forEach(service -> dirty.add(service.key()));
                            return true;
                        },
                        this);
        writer.store().listAndSubscribe(writer.resource(), "", present -> true, this);
        worker.start();
    }

    @Override
    public void changed(Change change) {
        StoredObject object = change.object();
        if (!object.key().resource().equals(writer.resource())) {
            dirty.add(object.key());
        } else if (change.removed()) {
            // Recreate the slice if a client deleted it.
            String service =
                    Meta.labels(object.head()).path(Slices.SERVICE_NAME).asText();
            if (!service.isEmpty()) {
                dirty.add(new ObjectKey(SERVICES, object.key().namespace(), service));
            }
        }
    }

    @Override
    public void close() {
        writer.store().unsubscribe(PODS, "", this);
        writer.store().unsubscribe(SERVICES, "", this);
        writer.store().unsubscribe(writer.resource(), "", this);
        worker.interrupt();
    }

    private void run() {
        try {
            while (true) {
                examine(dirty.take());
            }
        } catch (InterruptedException e) {
            LOG.debug("endpoint controller stopped");
        }
    }

    private void examine(ObjectKey key) {
        try {
            if (key.resource().equals(PODS)) {
                podChanged(key);
            } else {
                serviceChanged(key);
            }
        } catch (ApiException e) {
            LOG.warn("endpoints of {}: {}", key, e.getMessage());
            dirty.retry(key);
        } catch (RuntimeException e) {
            LOG.error("endpoints of {} failed", key, e);
        }
    }

    /** Only queues the affected slices, so that each write is retried by itself. */
    private void podChanged(ObjectKey key) {
        StoredObject pod = writer.store().get(key);
        Set<ObjectKey> affected = new LinkedHashSet<>(servicesOfPods.getOrDefault(key, Set.of()));
        if (pod == null) {
            servicesOfPods.remove(key);
        } else {
            writer.store().list(SERVICES, key.namespace()).objects().stream()
                    .filter(service -> selects(service.tree(), pod.head()))
                    .forEach(service -> affected.add(service.key()));
        }
        affected.forEach(dirty::add);
    }

    private void serviceChanged(ObjectKey key) {
        StoredObject service = writer.store().get(key);
        if (service == null || Meta.deleting(service.head())) {
            return; // Garbage collection deletes its slices.
        }
        List<StoredObject> pods = writer.store().list(PODS, key.namespace()).objects().stream()
                .filter(pod -> selects(service.tree(), pod.head()))
                .toList();
        pods.forEach(pod -> servicesOfPods
                .computeIfAbsent(pod.key(), unknown -> new LinkedHashSet<>())
                .add(key));
        write(
                service,
                Slices.of(service.tree(), pods.stream().map(StoredObject::tree).toList()));
    }

    /** A Service without a selector selects no pods. */
    private static boolean selects(JsonNode service, JsonNode pod) {
        JsonNode selector = Json.at(service, "spec", "selector");
        return !selector.isEmpty()
                && selector.properties().stream()
                        .allMatch(wanted ->
                                wanted.getValue().equals(Meta.labels(pod).path(wanted.getKey())));
    }

    private void write(StoredObject service, List<ObjectNode> wanted) {
        int number = 0;
        for (ObjectNode slice : wanted) {
            writer.write(key(service, number++), slice, Slices.CONTROLLER);
        }
        while (writer.remove(key(service, number), Slices.CONTROLLER)) {
            number++;
        }
    }

    private ObjectKey key(StoredObject service, int number) {
        return writer.key(service.key().namespace(), service.key().name() + "-" + number);
    }
}
