// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.launcher.role.KubeconfigAccess;

/** The zone's Kubernetes as an operator's machine may use it with the node's certificate. */
final class ClusterAccess implements AutoCloseable {
    private static final int RETRIES = 2;

    private final KubernetesClient client;

    private ClusterAccess(ConfigBuilder access) {
        this.client = new KubernetesClientBuilder()
                .withConfig(access.withRequestRetryBackoffLimit(RETRIES).build())
                .build();
    }

    static ClusterAccess enrolled(NodeFolder folder) {
        return new ClusterAccess(new ConfigBuilder(KubeconfigAccess.read(folder.kubeconfig())));
    }

    /** Empty while the machine has no valid certificate. */
    static Optional<ClusterAccess> asNode(ClusterRecord cluster) {
        return cluster.validCredentials()
                .map(own -> new ClusterAccess(new ConfigBuilder(Config.empty())
                        .withMasterUrl(cluster.apiServer().toString())
                        .withCaCertData(cluster.authority().base64())
                        .withClientCertData(own.certificates())
                        .withClientKeyData(own.key())
                        .withClientKeyAlgo(own.algorithm())));
    }

    Optional<Node> node(String name) {
        return ask(() -> Optional.ofNullable(client.nodes().withName(name).get()));
    }

    List<Pod> pods(String node) {
        return ask(() -> client.pods()
                .inAnyNamespace()
                .withField("spec.nodeName", node)
                .list()
                .getItems());
    }

    void patch(String name, ObjectNode patch) {
        Node _ =
                ask(() -> client.nodes().withName(name).patch(PatchContext.of(PatchType.JSON_MERGE), patch.toString()));
    }

    /** False where the cluster does not let nodes do that, which is the rule. */
    boolean delete(String name) {
        try {
            client.nodes().withName(name).delete();
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
                return false;
            }
            throw spoken(e);
        }
    }

    @Override
    public void close() {
        client.close();
    }

    private <T> T ask(Supplier<T> question) {
        try {
            return question.get();
        } catch (KubernetesClientException e) {
            throw spoken(e);
        }
    }

    private StateMeshException spoken(KubernetesClientException e) {
        Throwable cause = e;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        List<String> evidence = List.of(
                e.getStatus() == null
                        ? cause.toString()
                        : e.getCode() + " " + e.getStatus().getMessage());
        String server = "the zone's cluster at " + client.getMasterUrl();
        return switch (e.getCode()) {
            case HttpURLConnection.HTTP_UNAUTHORIZED, HttpURLConnection.HTTP_FORBIDDEN ->
                new StateMeshException(
                        JoinErrors.NOT_ADMITTED,
                        server + " refuses this node's certificate.",
                        evidence,
                        List.of("ask the zone's administrator for a new invitation: statemesh zone invite"),
                        e);
            default ->
                new StateMeshException(
                        JoinErrors.NO_CLUSTER,
                        server + " cannot be used from this machine.",
                        evidence,
                        List.of("check routes, firewalls and this machine's clock ("
                                + Instant.now().truncatedTo(ChronoUnit.SECONDS) + "), then run the same command again"),
                        e);
        };
    }
}
