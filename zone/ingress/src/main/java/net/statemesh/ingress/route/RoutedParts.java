// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import io.fabric8.kubernetes.client.informers.cache.ItemStore;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationStatus;
import org.jspecify.annotations.Nullable;

/**
 * An informer store that keeps only the fields needed for routing, so that tens of thousands of objects fit a small
 * heap. Code that reads another field must add it here.
 */
final class RoutedParts<T extends HasMetadata> implements ItemStore<T> {
    private final Map<String, T> items = new ConcurrentHashMap<>();
    private final UnaryOperator<T> reduce;

    private RoutedParts(UnaryOperator<T> reduce) {
        this.reduce = reduce;
    }

    static RoutedParts<Application> ofApplications() {
        return new RoutedParts<>(RoutedParts::reduced);
    }

    static RoutedParts<Pod> ofPods() {
        return new RoutedParts<>(RoutedParts::reduced);
    }

    /** For pods outside applications, whose annotations the router does not need. */
    static RoutedParts<Pod> ofOtherPods() {
        return new RoutedParts<>(whole -> {
            Pod parts = reduced(whole);
            parts.getMetadata().setAnnotations(null);
            return parts;
        });
    }

    static RoutedParts<Node> ofNodes() {
        return new RoutedParts<>(whole -> {
            NodeStatus status = new NodeStatus();
            if (whole.getStatus() != null) {
                status.setConditions(whole.getStatus().getConditions());
                status.setAddresses(whole.getStatus().getAddresses());
            }
            return new Node(null, null, reduced(whole.getMetadata()), null, status);
        });
    }

    static RoutedParts<Service> ofServices() {
        return new RoutedParts<>(whole -> {
            ObjectMeta metadata = reduced(whole.getMetadata());
            metadata.setAnnotations(null);
            return new Service(null, null, metadata, whole.getSpec(), null);
        });
    }

    static RoutedParts<Ingress> ofIngresses() {
        return new RoutedParts<>(
                whole -> new Ingress(null, null, reduced(whole.getMetadata()), whole.getSpec(), whole.getStatus()));
    }

    static Application reduced(Application whole) {
        Application parts = new Application();
        parts.setMetadata(reduced(whole.getMetadata()));
        if (whole.getSpec() != null) {
            parts.setSpec(ApplicationSpec.of()
                    .entrypoints(whole.getSpec().entrypoints())
                    .replicas(whole.getSpec().replicas())
                    .stopped(whole.getSpec().stopped())
                    .autoscaling(whole.getSpec().autoscaling())
                    .build());
        }
        ApplicationStatus status = whole.getStatus();
        if (status != null) {
            ApplicationStatus none = ApplicationStatus.NONE;
            parts.setStatus(new ApplicationStatus(
                    none.phase(),
                    status.id(),
                    none.observedGeneration(),
                    status.revision(),
                    none.release(),
                    none.replicas(),
                    none.readyReplicas(),
                    none.updatedReplicas(),
                    none.selector(),
                    status.hosts(),
                    none.urls(),
                    none.replicaStatuses(),
                    none.conditions(),
                    null,
                    status.udpPorts(),
                    status.canaryPercent(),
                    null,
                    status.tcpPorts()));
        }
        return parts;
    }

    static Pod reduced(Pod whole) {
        Pod parts = new Pod();
        parts.setMetadata(reduced(whole.getMetadata()));
        PodSpec spec = new PodSpec();
        if (whole.getSpec() != null) {
            spec.setNodeName(whole.getSpec().getNodeName());
            spec.setReadinessGates(whole.getSpec().getReadinessGates());
            spec.setHostNetwork(whole.getSpec().getHostNetwork());
            List<ContainerPort> named = Replicas.namedPorts(whole).toList();
            if (!named.isEmpty()) {
                Container all = new Container();
                all.setPorts(named);
                spec.setContainers(List.of(all));
            }
        }
        parts.setSpec(spec);
        if (whole.getStatus() != null) {
            PodStatus status = new PodStatus();
            status.setPhase(whole.getStatus().getPhase());
            status.setPodIP(whole.getStatus().getPodIP());
            status.setConditions(whole.getStatus().getConditions());
            parts.setStatus(status);
        }
        return parts;
    }

    /** Drops managed fields and owner references, which are half of an object's size. */
    private static ObjectMeta reduced(ObjectMeta metadata) {
        metadata.setManagedFields(List.of());
        metadata.setOwnerReferences(List.of());
        return metadata;
    }

    @Override
    public String getKey(T item) {
        return Cache.metaNamespaceKeyFunc(item);
    }

    @Override
    public @Nullable T put(String key, T item) {
        return items.put(key, reduce.apply(item));
    }

    @Override
    public @Nullable T remove(String key) {
        return items.remove(key);
    }

    @Override
    public Stream<String> keySet() {
        return items.keySet().stream();
    }

    @Override
    public Stream<T> values() {
        return items.values().stream();
    }

    @Override
    public int size() {
        return items.size();
    }

    @Override
    public @Nullable T get(String key) {
        return items.get(key);
    }
}
