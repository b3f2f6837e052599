// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contract.roles;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import net.statemesh.api.SystemNames;
import net.statemesh.api.domain.CertificateSecrets;
import net.statemesh.api.domain.CustomDomain;

/** The zone wants a certificate of an authority that is away, a domain waits for its application, and one that is gone loses its Secret. */
record PlayedDomains(KubernetesClient admin, String project) {
    private static final Map<String, String> PUBLIC = Map.of(
            "dnsPort", "1", "addresses", "127.0.0.1", "resolver", "127.0.0.1:1", "acme", "https://127.0.0.1:1/dir");

    void run() {
        Secret first = orphan("played-1.example");
        Secret second = orphan("played-2.example");
        admin.configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.ZONE_CONFIG_MAP)
                .edit(settings -> settings.edit().addToData(PUBLIC).build());
        CustomDomain domain = new CustomDomain();
        domain.setMetadata(new ObjectMetaBuilder()
                .withNamespace(project)
                .withName("played.example")
                .build());
        domain.setSpec(new CustomDomain.Spec("played-absent", null));
        admin.resource(domain).create();

        await().until(() -> admin.resource(domain).get().getStatus() != null);
        await().until(() ->
                admin.resource(first).get() == null && admin.resource(second).get() == null);
        await().until(() -> admin.secrets().inNamespace(CertificateSecrets.NAMESPACE).list().getItems().stream()
                .anyMatch(secret -> secret.getData().containsKey("trouble")));
    }

    private Secret orphan(String name) {
        return admin.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(CertificateSecrets.NAMESPACE)
                        .withName(name)
                        .endMetadata()
                        .build())
                .create();
    }
}
