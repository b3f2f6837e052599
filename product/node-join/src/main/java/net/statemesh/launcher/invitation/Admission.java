// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBuilder;
import java.util.List;
import net.statemesh.api.SystemNames;

/** The objects by which a cluster lets invited kubelets in (Kubernetes' "TLS bootstrapping"). Pure. */
final class Admission {
    private static final String GROUP = "system:bootstrappers:statemesh";
    private static final String INVITED = "statemesh-invited";
    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final String APPROVED = "system:certificates.k8s.io:certificatesigningrequests:";

    private final OwnerReference owner;

    /** @param namespaceUid of the zone's own namespace, which owns them all: they go when the zone is uninstalled */
    Admission(String namespaceUid) {
        this.owner = new OwnerReferenceBuilder()
                .withApiVersion("v1")
                .withKind("Namespace")
                .withName(SystemNames.NAMESPACE)
                .withUid(namespaceUid)
                .build();
    }

    /** To see whether a name is taken, to ask for a certificate, to get it at once, and to renew it. */
    List<HasMetadata> rights() {
        return List.of(
                new ClusterRoleBuilder()
                        .withMetadata(named(INVITED).build())
                        .addNewRule()
                        .withApiGroups("")
                        .withResources("nodes")
                        .withVerbs("get")
                        .endRule()
                        .build(),
                binding(INVITED, INVITED, GROUP),
                binding(INVITED + "-ask", "system:node-bootstrapper", GROUP),
                binding(INVITED + "-approved", APPROVED + "nodeclient", GROUP),
                binding(INVITED + "-renew", APPROVED + "selfnodeclient", "system:nodes"));
    }

    Secret token(Invitation invitation) {
        BootstrapToken token = invitation.token();
        return new SecretBuilder()
                .withMetadata(
                        named(token.secretName()).withNamespace("kube-system").build())
                .withType("bootstrap.kubernetes.io/token")
                .addToStringData("description", "invitation to the StateMesh zone " + invitation.zone())
                .addToStringData("token-id", token.id())
                .addToStringData("token-secret", token.secret())
                .addToStringData("expiration", invitation.expires().toString())
                .addToStringData("usage-bootstrap-authentication", "true")
                .addToStringData("auth-extra-groups", GROUP)
                .build();
    }

    private HasMetadata binding(String name, String role, String group) {
        return new ClusterRoleBindingBuilder()
                .withMetadata(named(name).build())
                .withNewRoleRef(RBAC, "ClusterRole", role)
                .addNewSubject()
                .withApiGroup(RBAC)
                .withKind("Group")
                .withName(group)
                .endSubject()
                .build();
    }

    private ObjectMetaBuilder named(String name) {
        return new ObjectMetaBuilder().withName(name).withOwnerReferences(owner);
    }
}
