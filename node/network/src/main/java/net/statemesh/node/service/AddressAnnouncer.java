// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import net.statemesh.node.kube.NodeApi;
import net.statemesh.node.wall.ZonePods;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes a new pod's address before its containers start. The kubelet does so only afterwards, and until then the
 * network policies of other nodes would deny the pod's packets.
 */
final class AddressAnnouncer {
    /** A pod also starts while the control plane is slow or down. */
    private static final Duration MAX_DELAY = Duration.ofSeconds(1);

    private static final Logger LOG = LoggerFactory.getLogger(AddressAnnouncer.class);

    private volatile Supplier<List<EndpointSlice>> slices = List::of;

    void follow(Supplier<List<EndpointSlice>> watched) {
        slices = watched;
    }

    /**
     * Returns when the address has come back through this node's watch, as it does on the other nodes at about the same
     * time, or after {@link #MAX_DELAY}. It does nothing if the pod's status already has an address.
     */
    void announce(NodeApi api, Pod pod, String address) {
        PodStatus known = Objects.requireNonNullElseGet(pod.getStatus(), PodStatus::new);
        if (known.getPodIP() != null) {
            return; // The kubelet is replacing the sandbox, and its status of the containers must not be overwritten.
        }
        PodStatus status = new PodStatusBuilder()
                .withPodIP(address)
                .addNewPodIP(address)
                .withInitContainerStatuses(known.getInitContainerStatuses())
                .build();
        Thread.ofVirtual().name("pod address").start(() -> publish(api, pod, status));
        if (!Preconditions.holdsWithin(
                MAX_DELAY, () -> isListed(pod.getMetadata().getNamespace(), address))) {
            LOG.info("event=pod-address-late address={}", address);
        }
    }

    private static void publish(NodeApi api, Pod pod, PodStatus status) {
        try {
            api.patchPodStatus(pod, status);
        } catch (KubernetesClientException e) {
            LOG.warn("event=pod-address-not-published address={} cause=\"{}\"", status.getPodIP(), e.getMessage());
        }
    }

    private boolean isListed(String namespace, String address) {
        return ZonePods.members(slices.get()).stream()
                .filter(slice -> namespace.equals(slice.getMetadata().getNamespace()))
                .flatMap(slice -> slice.getEndpoints().stream())
                .anyMatch(endpoint -> endpoint.getAddresses().contains(address));
    }
}
