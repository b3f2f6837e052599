// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.assess;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.scheduling.v1.PriorityClassBuilder;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.Labels;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.access.Rbac;
import net.statemesh.api.node.NodeStanding;

/** The objects that the assessor needs. It has its own identity, because the master may create pods only in projects. */
public final class AssessorManifests {
    public static final String GROUP = "statemesh:assessor";

    /** Under memory or disk pressure, the kubelet evicts a pod of this class before any customer's pod. */
    static final String PRIORITY_CLASS = "statemesh-challenge";

    private static final int PRIORITY = -1_000_000_000;
    private static final String ROLE = "statemesh-assessor";
    private static final String NAMESPACE = NodeStanding.CHALLENGE_NAMESPACE;

    private AssessorManifests() {}

    public static List<HasMetadata> all() {
        List<HasMetadata> all = new ArrayList<>();
        all.add(new NamespaceBuilder()
                .withNewMetadata()
                .withName(NAMESPACE)
                .addToLabels(Labels.POD_SECURITY, "restricted")
                .endMetadata()
                .build());
        // Network policies do not apply to connections from control machines.
        all.add(new NetworkPolicyBuilder()
                .withMetadata(ObjectMetadata.named(NAMESPACE, "deny-all"))
                .withNewSpec()
                .withNewPodSelector()
                .endPodSelector()
                .withPolicyTypes("Ingress", "Egress")
                .endSpec()
                .build());
        all.add(new PriorityClassBuilder()
                .withMetadata(ObjectMetadata.named(PRIORITY_CLASS))
                .withValue(PRIORITY)
                .withPreemptionPolicy("Never")
                .build());
        all.addAll(Rbac.role(NAMESPACE, ROLE, GROUP, Rbac.rule("", "pods", "create", "delete")));
        all.addAll(Rbac.clusterRole(
                ROLE, List.of(GROUP), Rbac.rule("", "nodes", "get", "patch"), Rbac.rule("", "events", "create")));
        return all;
    }
}
