// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** What earlier releases created to invite machines to an existing cluster. */
public record FormerInvitations(KubernetesClient administrator) {
    private static final String NAME = "statemesh-invited";
    private static final String GROUP =
            Base64.getEncoder().encodeToString("system:bootstrappers:statemesh".getBytes(StandardCharsets.UTF_8));

    /** Whether any were issued. The binding with which invited nodes renew their certificates stays with the zone. */
    public boolean wereIssued() {
        return administrator
                        .rbac()
                        .clusterRoleBindings()
                        .withName(NAME + "-renew")
                        .get()
                != null;
    }

    /** Ends the invitations that have not expired. Nodes that have joined keep their certificates. */
    public void revoke() {
        if (!wereIssued()) {
            return;
        }
        administrator.secrets().inNamespace("kube-system").list().getItems().stream()
                .filter(secret -> GROUP.equals(secret.getData().get("auth-extra-groups")))
                .forEach(token -> administrator.resource(token).delete());
        for (String binding : List.of(NAME, NAME + "-ask", NAME + "-approved")) {
            administrator.rbac().clusterRoleBindings().withName(binding).delete();
        }
        administrator.rbac().clusterRoles().withName(NAME).delete();
    }
}
