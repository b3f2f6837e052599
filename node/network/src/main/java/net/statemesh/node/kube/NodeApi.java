// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.kube;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import net.statemesh.api.health.HealthDocument;
import org.jspecify.annotations.Nullable;

/**
 * The agent's thread-safe operations on the Kubernetes API. Requests block. While the API server is unavailable they
 * throw the client's exception, and the caller retries. Watches run in the background and reconnect automatically.
 */
public interface NodeApi extends Claims, AutoCloseable {
    /** Follows the pods bound to this node for as long as this API is open. */
    void followPods(PodListener listener);

    /**
     * Follows all nodes. The listener receives the whole set once it is listed, and after each change that affects it.
     */
    void followNodes(NodesListener listener);

    /** Follows all Services and EndpointSlices of the zone. */
    void followServices(ServicesListener listener);

    /** Follows all network policies and namespaces. */
    void followPolicies(PoliciesListener listener);

    /** Follows this node's configuration for the health protocol. */
    void followHealth(Consumer<HealthDocument> listener);

    /** Runs {@code changed} when the ConfigMap appears, changes or is deleted, until the result is closed. */
    Following followConfigMap(String namespace, String name, Runnable changed);

    /** Runs {@code changed} when the Secret appears, changes or is deleted, until the result is closed. */
    Following followSecret(String namespace, String name, Runnable changed);

    /** Reads this node's current labels, including those that others set. */
    Map<String, String> nodeLabels();

    /** Creates the Node, or merges labels, annotations and spec into the existing one, and returns it. */
    Node register(Node node);

    void patchNodeStatus(Node node);

    void renewLease(LeaseSpec lease);

    /** Asks the API server whether it has the pod with this UID. */
    default boolean exists(Pod pod) {
        throw new KubernetesClientException("this API cannot read a pod");
    }

    /** Returns false if the pod no longer exists. */
    boolean patchPodStatus(Pod pod, PodStatus status);

    /** Deletes the object of a pod that has fully stopped. A missing pod is not an error. */
    void finishDeletion(Pod pod);

    Optional<Map<String, byte[]>> configMap(String namespace, String name);

    @Override
    Optional<Map<String, byte[]>> secret(String namespace, String name);

    /** Requests a service account token that becomes invalid when the pod is deleted. */
    default String token(Pod pod, List<String> audiences, Duration lifetime) {
        throw new KubernetesClientException("this API gives no tokens");
    }

    void record(Event event);

    /** Updates the count and timestamp of a repeated Event. Returns false if the Event has expired. */
    boolean countUp(String namespace, String event, int count, String lastTimestamp);

    @Override
    void close();

    /** A watch that runs until it is closed. */
    interface Following extends AutoCloseable {
        @Override
        void close();
    }

    /** Receives changes to this node's pods, one at a time. */
    interface PodListener {
        void changed(Pod pod);

        /** The API confirmed that this pod does not exist any more. */
        void gone(Pod pod);

        /**
         * Receives all pods of the node once, after the first successful list. The list includes the effect of every
         * earlier call, and later calls may repeat changes that it already shows.
         */
        void listed(List<Pod> all);
    }

    /**
     * Called when a Service or EndpointSlice changes, possibly concurrently, once both are listed. The suppliers return
     * the current lists, without annotations.
     */
    interface ServicesListener {
        void services(Supplier<List<Service>> all, Supplier<List<EndpointSlice>> slices);
    }

    /**
     * Called when a network policy or namespace changes, possibly concurrently, once both are listed. The suppliers
     * return the current lists, without annotations.
     */
    interface PoliciesListener {
        void policies(Supplier<List<NetworkPolicy>> all, Supplier<List<Namespace>> namespaces);
    }

    /** Receives all nodes of the zone, one call at a time per watch. */
    interface NodesListener {
        void nodes(List<Node> all);

        /** Whether {@link #nodes} must be called after this change. Null stands for a node that does not exist. */
        default boolean isAffectedBy(@Nullable Node before, @Nullable Node after) {
            return true;
        }
    }
}
