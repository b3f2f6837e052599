// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.kube;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseSpec;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import net.statemesh.api.access.ClientKey;
import net.statemesh.api.health.HealthDocument;
import net.statemesh.node.kube.NodeApi.Following;

/** Implements {@link NodeApi} with a Kubernetes client and the node's credentials. */
public final class KubernetesApi implements NodeApi {
    private static final String LEASES = "kube-node-lease";
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;
    private static final int TIMEOUT_MILLIS = 10_000;
    private static final int RECONNECT_MILLIS = 500;
    private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
    /** A strategic merge keeps the conditions that the master writes. */
    private static final PatchContext KEEPING_OTHERS = PatchContext.of(PatchType.STRATEGIC_MERGE);

    private final String nodeName;
    private final KubernetesClient client;
    private final NodeWatches watches;

    private KubernetesApi(String nodeName, KubernetesClient client) {
        this.nodeName = nodeName;
        this.client = client;
        watches = new NodeWatches(nodeName, client);
    }

    /** Reads the kubeconfig; does not connect yet. */
    public static KubernetesApi open(String nodeName, Path kubeconfig) {
        return open(nodeName, ClientKey.withAlgorithm(Config.fromKubeconfig(new File(kubeconfig.toString()))));
    }

    /** Creates the client without connecting. */
    public static KubernetesApi open(String nodeName, Config access) {
        Config config = new ConfigBuilder(access)
                .withRequestTimeout(TIMEOUT_MILLIS)
                .withConnectionTimeout(TIMEOUT_MILLIS)
                .withWatchReconnectInterval(RECONNECT_MILLIS)
                .withRequestRetryBackoffLimit(1)
                .withUserAgent("statemesh-node/" + nodeName)
                .build();
        return new KubernetesApi(
                nodeName, new KubernetesClientBuilder().withConfig(config).build());
    }

    @Override
    public Optional<PersistentVolumeClaim> claim(String namespace, String name) {
        return Optional.ofNullable(client.persistentVolumeClaims()
                .inNamespace(namespace)
                .withName(name)
                .get());
    }

    @Override
    public Optional<PersistentVolume> volume(String name) {
        return Optional.ofNullable(client.persistentVolumes().withName(name).get());
    }

    @Override
    public void followPods(PodListener listener) {
        watches.followPods(listener);
    }

    @Override
    public void followNodes(NodesListener listener) {
        watches.followNodes(listener);
    }

    @Override
    public void followServices(ServicesListener listener) {
        watches.followServices(listener);
    }

    @Override
    public void followPolicies(PoliciesListener listener) {
        watches.followPolicies(listener);
    }

    @Override
    public void followHealth(Consumer<HealthDocument> listener) {
        watches.followHealth(listener);
    }

    /** The listener must not block. */
    public void followOwnNode(Consumer<Node> listener) {
        watches.followOwnNode(listener);
    }

    /** Calls {@code wake} at least once when this enrolled node must run its storage service. It must not block. */
    public void followStorageWakeup(Runnable wake) {
        watches.followStorageWakeup(wake);
    }

    @Override
    public Following followConfigMap(String namespace, String name, Runnable changed) {
        return watches.followConfigMap(namespace, name, changed);
    }

    @Override
    public Following followSecret(String namespace, String name, Runnable changed) {
        return watches.followSecret(namespace, name, changed);
    }

    @Override
    public Map<String, String> nodeLabels() {
        Node node = client.nodes().withName(nodeName).get();
        return node == null ? Map.of() : node.getMetadata().getLabels();
    }

    @Override
    public Node register(Node node) {
        Resource<Node> resource = client.nodes().withName(nodeName);
        try {
            return client.resource(node).create();
        } catch (KubernetesClientException e) {
            if (e.getCode() != CONFLICT) {
                throw e;
            }
            Node labels = new NodeBuilder()
                    .withNewMetadata()
                    .withName(nodeName)
                    .withLabels(node.getMetadata().getLabels())
                    .withAnnotations(node.getMetadata().getAnnotations())
                    .endMetadata()
                    .withSpec(node.getSpec())
                    .build();
            return resource.patch(MERGE, client.getKubernetesSerialization().asJson(labels));
        }
    }

    @Override
    public void patchNodeStatus(Node node) {
        String patch = client.getKubernetesSerialization().asJson(Map.of("status", node.getStatus()));
        client.nodes().withName(nodeName).subresource("status").patch(KEEPING_OTHERS, patch);
    }

    @Override
    public void renewLease(LeaseSpec spec) {
        Resource<Lease> resource = client.leases().inNamespace(LEASES).withName(nodeName);
        try {
            resource.patch(MERGE, client.getKubernetesSerialization().asJson(Map.of("spec", spec)));
        } catch (KubernetesClientException e) {
            if (e.getCode() != NOT_FOUND) {
                throw e;
            }
            client.resource(new LeaseBuilder()
                            .withNewMetadata()
                            .withName(nodeName)
                            .withNamespace(LEASES)
                            .endMetadata()
                            .withSpec(spec)
                            .build())
                    .create();
        }
    }

    @Override
    public boolean patchPodStatus(Pod pod, PodStatus status) {
        try {
            client.pods()
                    .inNamespace(pod.getMetadata().getNamespace())
                    .withName(pod.getMetadata().getName())
                    .subresource("status")
                    .patch(MERGE, StatusPatch.of(pod, status, client.getKubernetesSerialization()));
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == NOT_FOUND || e.getCode() == CONFLICT || namesAnotherUid(e)) {
                return false;
            }
            throw e;
        }
    }

    /** If a new object has the same name, Kubernetes rejects the old UID as invalid instead of as a conflict. */
    private static boolean namesAnotherUid(KubernetesClientException e) {
        return e.getStatus() != null
                && e.getStatus().getDetails() != null
                && e.getStatus().getDetails().getCauses().stream()
                        .anyMatch(cause -> "metadata.uid".equals(cause.getField()));
    }

    @Override
    public boolean exists(Pod pod) {
        Pod stored = client.pods()
                .inNamespace(pod.getMetadata().getNamespace())
                .withName(pod.getMetadata().getName())
                .get();
        return stored != null
                && stored.getMetadata().getUid().equals(pod.getMetadata().getUid());
    }

    @Override
    public void finishDeletion(Pod pod) {
        Map<String, Object> options = Map.of(
                "apiVersion",
                "v1",
                "kind",
                "DeleteOptions",
                "gracePeriodSeconds",
                0,
                "preconditions",
                Map.of("uid", pod.getMetadata().getUid()));
        try {
            client.raw(
                    "/api/v1/namespaces/" + pod.getMetadata().getNamespace() + "/pods/"
                            + pod.getMetadata().getName(),
                    "DELETE",
                    options);
        } catch (KubernetesClientException e) {
            if (e.getCode() != NOT_FOUND && e.getCode() != CONFLICT) {
                throw e;
            }
        }
    }

    @Override
    public Optional<Map<String, byte[]>> configMap(String namespace, String name) {
        return Optional.ofNullable(client.configMaps()
                        .inNamespace(namespace)
                        .withName(name)
                        .get())
                .map(map -> {
                    Map<String, byte[]> data = decoded(map.getBinaryData());
                    map.getData().forEach((key, value) -> data.put(key, value.getBytes(StandardCharsets.UTF_8)));
                    return data;
                });
    }

    @Override
    public Optional<Map<String, byte[]>> secret(String namespace, String name) {
        Secret secret = client.secrets().inNamespace(namespace).withName(name).get();
        return Optional.ofNullable(secret).map(s -> decoded(s.getData()));
    }

    @Override
    public String token(Pod pod, List<String> audiences, Duration lifetime) {
        return AccountToken.request(client, pod, audiences, lifetime);
    }

    private static Map<String, byte[]> decoded(Map<String, String> base64) {
        Map<String, byte[]> data = new HashMap<>();
        base64.forEach((key, value) -> data.put(key, Base64.getDecoder().decode(value)));
        return data;
    }

    @Override
    public void record(Event event) {
        client.resource(event).create();
    }

    @Override
    public boolean countUp(String namespace, String event, int count, String lastTimestamp) {
        String patch =
                client.getKubernetesSerialization().asJson(Map.of("count", count, "lastTimestamp", lastTimestamp));
        try {
            // Given only a name, the client would first read the Event, which nodes may not do.
            client.resource(new EventBuilder()
                            .withNewMetadata()
                            .withNamespace(namespace)
                            .withName(event)
                            .endMetadata()
                            .build())
                    .patch(MERGE, patch);
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == NOT_FOUND) {
                return false;
            }
            throw e;
        }
    }

    @Override
    public void close() {
        watches.close();
        client.close();
    }
}
