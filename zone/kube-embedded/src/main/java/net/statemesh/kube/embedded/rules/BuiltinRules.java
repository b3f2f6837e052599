// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import java.util.Map;

/**
 * The rules of built-in kinds by resource ID, or empty rules. {@code ApiServer} supplies those of Services,
 * ResourceQuotas and CRDs.
 */
public final class BuiltinRules {
    private static final KindRules NONE = new KindRules() {};
    private static final KindRules ROLES = new RoleRules();
    private static final String RBAC = ".rbac.authorization.k8s.io";

    private static final Map<String, KindRules> RULES = Map.ofEntries(
            Map.entry("namespaces", new NamespaceRules()),
            Map.entry("pods", new PodRules()),
            Map.entry("secrets", new SecretRules(true)),
            Map.entry("configmaps", new SecretRules(false)),
            Map.entry("events", new EventRules()),
            Map.entry("persistentvolumeclaims", new ClaimRules()),
            Map.entry("replicationcontrollers", new ReplicationControllerRules()),
            Map.entry("podtemplates", new PodTemplateRules()),
            Map.entry("limitranges", new LimitRangeRules()),
            Map.entry("deployments.apps", new DeploymentRules()),
            Map.entry("replicasets.apps", new WorkloadRules()),
            Map.entry("statefulsets.apps", new StatefulSetRules()),
            Map.entry("daemonsets.apps", new DaemonSetRules()),
            Map.entry("controllerrevisions.apps", new RevisionRules()),
            Map.entry("jobs.batch", new JobRules()),
            Map.entry("cronjobs.batch", new CronJobRules()),
            Map.entry("horizontalpodautoscalers.autoscaling", new AutoscalerRules()),
            Map.entry("poddisruptionbudgets.policy", new DisruptionBudgetRules()),
            Map.entry("ingresses.networking.k8s.io", new IngressRules()),
            Map.entry("ingressclasses.networking.k8s.io", new IngressClassRules()),
            Map.entry("priorityclasses.scheduling.k8s.io", new PriorityClassRules()),
            Map.entry("runtimeclasses.node.k8s.io", new RuntimeClassRules()),
            Map.entry("mutatingwebhookconfigurations.admissionregistration.k8s.io", new WebhookRules()),
            Map.entry("validatingwebhookconfigurations.admissionregistration.k8s.io", new WebhookRules()),
            Map.entry("leases.coordination.k8s.io", new LeaseRules()),
            Map.entry("networkpolicies.networking.k8s.io", new NetworkPolicyRules()),
            Map.entry("roles" + RBAC, ROLES),
            Map.entry("clusterroles" + RBAC, ROLES),
            Map.entry("rolebindings" + RBAC, ROLES),
            Map.entry("clusterrolebindings" + RBAC, ROLES));

    private BuiltinRules() {}

    public static KindRules of(String resourceId) {
        return RULES.getOrDefault(resourceId, NONE);
    }
}
