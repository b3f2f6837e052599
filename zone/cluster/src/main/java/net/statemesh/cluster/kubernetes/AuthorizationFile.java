// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.kubernetes;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import net.statemesh.machine.AtomicFile;

/**
 * The authorizers of kube-apiserver, which reloads the file when it changes. Kubernetes cannot revoke a certificate, so
 * revoked groups are sent to a webhook that denies them. They are also denied while it is down, and no other request
 * depends on it.
 *
 * @param home the {@link KubernetesServers#home}
 */
public record AuthorizationFile(Path home) {
    /** Keeps each expression well below the size that CEL accepts. */
    private static final int GROUPS_PER_WEBHOOK = 500;

    private static final Set<String> ALL_MACHINES = Set.of("system:nodes", "statemesh:edges");

    /** The only folder that a writer needs. */
    public Path folder() {
        return home.resolve("authorization");
    }

    /**
     * Creates the file unless it exists. The revocations are unknown then, so a new file denies all nodes until
     * {@link #deny} is called.
     */
    public Path ensure() throws IOException {
        if (Files.notExists(file())) {
            deny(ALL_MACHINES);
        }
        return file();
    }

    /** Sets where the webhook listens, and the name in its certificate. The API server does not start without this. */
    public void useWebhook(URI url, String serverName, Path authority) throws IOException {
        write(kubeconfig(), """
                apiVersion: v1
                kind: Config
                clusters: [{name: webhook, cluster: {server: "%s", tls-server-name: "%s", certificate-authority: "%s"}}]
                contexts: [{name: webhook, context: {cluster: webhook}}]
                current-context: webhook
                """.formatted(url, serverName, authority));
    }

    /** Denies every request by a member of these groups, and by no others. */
    public void deny(Set<String> groups) throws IOException {
        StringBuilder text = new StringBuilder(
                "apiVersion: apiserver.config.k8s.io/v1\nkind: AuthorizationConfiguration\nauthorizers:\n");
        List<String> sorted = groups.stream().sorted().toList();
        for (int first = 0; first < sorted.size(); first += GROUPS_PER_WEBHOOK) {
            ArrayNode list = JsonNodeFactory.instance.arrayNode();
            sorted.stream().skip(first).limit(GROUPS_PER_WEBHOOK).forEach(list::add);
            text.append(webhook(first, list));
        }
        write(file(), text + "- {type: Node, name: node}\n- {type: RBAC, name: rbac}\n");
    }

    private String webhook(int number, ArrayNode groups) {
        return """
            - type: Webhook
              name: revoked-%d
              webhook:
                timeout: 3s
                failurePolicy: Deny
                subjectAccessReviewVersion: v1
                matchConditionSubjectAccessReviewVersion: v1
                connectionInfo: {type: KubeConfigFile, kubeConfigFile: "%s"}
                matchConditions:
                - expression: >-
                    has(request.groups) && request.groups.exists(g, g in %s)
            """.formatted(number, kubeconfig(), groups);
    }

    private Path file() {
        return folder().resolve("authorizers.yaml");
    }

    private Path kubeconfig() {
        return folder().resolve("webhook.kubeconfig");
    }

    private void write(Path file, String text) throws IOException {
        if (Files.notExists(file) || !Files.readString(file).equals(text)) {
            Files.createDirectories(folder());
            AtomicFile.write(file, text.getBytes(UTF_8), AtomicFile.OWNER_ONLY);
        }
    }
}
