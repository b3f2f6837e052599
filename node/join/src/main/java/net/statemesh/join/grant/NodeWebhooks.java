// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.grant;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.machine.Json;
import net.statemesh.machine.Webhook;

/** The webhooks of operators. Each is a Secret with the name of its node, and is valid only for the grant that set it. */
public record NodeWebhooks(KubernetesClient client) {
    private static final String GRANT = "grant.statemesh.net/id";
    private static final String ALERTED = "grant.statemesh.net/alerted";
    private static final String URL = "url";

    /** An empty URL removes the webhook. The sender checks the addresses, so a slow DNS server cannot delay enrollment. */
    public void set(MachineEntry entry, String url) {
        if (url.isEmpty()) {
            secret(entry.name()).delete();
            return;
        }
        Webhook.parse(url, false);
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(GrantRoles.NAMESPACE)
                        .withName(entry.name())
                        .addToAnnotations(GRANT, entry.grant().orElseThrow().id())
                        .addNewOwnerReference()
                        .withApiVersion("v1")
                        .withKind("ConfigMap")
                        .withName(entry.name())
                        .withUid(entry.stored().getMetadata().getUid())
                        .endOwnerReference()
                        .endMetadata()
                        .addToData(URL, Base64.getEncoder().encodeToString(url.getBytes(UTF_8)))
                        .build())
                .forceConflicts()
                .serverSideApply();
    }

    public Optional<String> of(String node) {
        return Optional.ofNullable(secret(node).get())
                .filter(secret -> new GrantStore(client)
                        .find(node)
                        .filter(entry -> entry.revocation().isEmpty())
                        .flatMap(MachineEntry::grant)
                        .filter(grant -> grant.id()
                                .equals(secret.getMetadata().getAnnotations().get(GRANT)))
                        .isPresent())
                .map(secret ->
                        new String(Base64.getDecoder().decode(secret.getData().getOrDefault(URL, "")), UTF_8));
    }

    /** Returns the nodes whose operators were last told of a problem. */
    public Set<String> alerted() {
        return client.secrets().inNamespace(GrantRoles.NAMESPACE).withLabel(ALERTED, "true").list().getItems().stream()
                .map(secret -> secret.getMetadata().getName())
                .collect(Collectors.toSet());
    }

    public void setAlerted(String node, boolean isAlerted) {
        Secret secret = secret(node).get();
        if (secret != null) {
            client.resource(secret)
                    .patch(
                            PatchContext.of(PatchType.JSON_MERGE),
                            Json.text(Map.of(
                                    "metadata", Map.of("labels", Map.of(ALERTED, Boolean.toString(isAlerted))))));
        }
    }

    private Resource<Secret> secret(String node) {
        return client.secrets().inNamespace(GrantRoles.NAMESPACE).withName(node);
    }
}
