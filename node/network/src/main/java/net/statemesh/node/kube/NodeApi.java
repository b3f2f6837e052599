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
 * What an agent asks of the Kubernetes API. Calls block; while the API is away they fail with the client's own exception, and the
 * caller tries again later. Watches come back by themselves.
 */
public interface NodeApi extends Claims, AutoCloseable {
    /** Follows the pods bound to this node for as long as this API is open. */
    void followPods(PodListener listener);

    /** Follows all nodes; the listener receives the whole set after each change that affects it. */
    void followNodes(NodesListener listener);

    /** Follows all Services of the zone and where they lead. */
    void followServices(ServicesListener listener);

    /** Follows all network policies, and the namespaces that they speak of. */
    void followPolicies(PoliciesListener listener);

    /** Follows this node's part in the health protocol. */
    void followHealth(Consumer<HealthDocument> listener);

    /** Tells {@code changed} when this ConfigMap is first seen, changes or goes, until the answer is closed. */
    Following followConfigMap(String namespace, String name, Runnable changed);

    /** Tells {@code changed} when this Secret is first seen, changes or goes, until the answer is closed. */
    Following followSecret(String namespace, String name, Runnable changed);

    /** Labels of this node as they are now, whoever set them. */
    Map<String, String> nodeLabels();

    /** Creates the Node, or merges labels and annotations into the one that is there; answers it. */
    Node register(Node node);

    void patchNodeStatus(Node node);

    void renewLease(LeaseSpec lease);

    /** Asks the API server whether it has the pod with this UID. */
    default boolean exists(Pod pod) {
        throw new KubernetesClientException("this API cannot read a pod");
    }

    /** False when the pod is gone. */
    boolean patchPodStatus(Pod pod, PodStatus status);

    /** Lets the API forget a pod of which nothing runs any more; harmless when it is gone. */
    void finishDeletion(Pod pod);

    Optional<Map<String, byte[]>> configMap(String namespace, String name);

    @Override
    Optional<Map<String, byte[]>> secret(String namespace, String name);

    /** A new token of a pod's account, which ends with the pod. */
    default String token(Pod pod, List<String> audiences, Duration lifetime) {
        throw new KubernetesClientException("this API gives no tokens");
    }

    /** Creates an event. */
    void record(Event event);

    /** An event that was created has happened again; {@code lastTimestamp} as in the event. False when it has expired. */
    boolean countUp(String namespace, String event, int count, String lastTimestamp);

    @Override
    void close();

    /** Something that is followed until this is closed. */
    interface Following extends AutoCloseable {
        @Override
        void close();
    }

    /** Receives what changes about the pods of this node, one call at a time. */
    interface PodListener {
        /** A pod appeared or changed. */
        void changed(Pod pod);

        /** The API confirmed that this pod does not exist any more. */
        void gone(Pod pod);

        /** A list succeeded: these are all pods of the node. */
        void listed(List<Pod> all);
    }

    /** Hears of each change of a Service or EndpointSlice; who looks finds all that there are then. */
    interface ServicesListener {
        void services(Supplier<List<Service>> all, Supplier<List<EndpointSlice>> slices);
    }

    /** Hears of each change of a network policy or namespace; who looks finds all that there are then. */
    interface PoliciesListener {
        void policies(Supplier<List<NetworkPolicy>> all, Supplier<List<Namespace>> namespaces);
    }

    /** Receives all nodes of the zone. */
    interface NodesListener {
        void nodes(List<Node> all);

        /** Whether {@link #nodes} must be called after this change. Null stands for a node that does not exist. */
        default boolean isAffectedBy(@Nullable Node before, @Nullable Node after) {
            return true;
        }
    }
}
