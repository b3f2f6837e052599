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
import net.statemesh.launcher.invitation.Invitation;
import net.statemesh.launcher.role.KubeconfigAccess;

/** The zone's Kubernetes as an operator's machine may use it: by the invitation's token, later by the node's certificate. */
final class ClusterAccess implements AutoCloseable {
    private static final int RETRIES = 2;

    private final KubernetesClient client;
    private final String credential;

    private ClusterAccess(ClusterRecord cluster, ConfigBuilder access, String credential) {
        this(
                access.withMasterUrl(cluster.apiServer().toString())
                        .withCaCertData(cluster.authority().base64()),
                credential);
    }

    private ClusterAccess(ConfigBuilder access, String credential) {
        this.client = new KubernetesClientBuilder()
                .withConfig(access.withRequestRetryBackoffLimit(RETRIES).build())
                .build();
        this.credential = credential;
    }

    static ClusterAccess enrolled(NodeFolder folder) {
        return new ClusterAccess(
                new ConfigBuilder(KubeconfigAccess.read(folder.kubeconfig())), "this node's certificate");
    }

    static ClusterAccess invited(ClusterRecord cluster, Invitation invitation) {
        return new ClusterAccess(
                cluster,
                new ConfigBuilder(Config.empty())
                        .withOauthToken(invitation.token().revealed()),
                "the invitation, which "
                        + (invitation.expires().isBefore(Instant.now())
                                ? "expired at " + invitation.expires()
                                : "has not expired: it was revoked, or the API server runs without --enable-bootstrap-token-auth"));
    }

    /** Empty while the machine has no valid certificate. */
    static Optional<ClusterAccess> asNode(ClusterRecord cluster) {
        return NodeAgent.of(cluster.agent())
                .validCredentials()
                .map(own -> new ClusterAccess(
                        cluster,
                        new ConfigBuilder(Config.empty())
                                .withClientCertData(own.certificates())
                                .withClientKeyData(own.key())
                                .withClientKeyAlgo(own.algorithm()),
                        "this node's certificate"));
    }

    String version() {
        return ask(() -> client.getKubernetesVersion().getGitVersion());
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
                        server + " refuses " + credential + ".",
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
