// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.access.ImageRepository;
import net.statemesh.api.access.ProjectRole;
import net.statemesh.api.source.SourceNames;

/**
 * The additional RBAC permissions where the master runs workloads. An existing cluster gets none, because its
 * controllers would create any pod from a template, even one that takes over its node.
 */
final class WorkloadPermissions {
    private static final String APPS = "apps";
    private static final String BATCH = "batch";
    private static final String POLICY = "policy";
    private static final String AUTOSCALING = "autoscaling";
    private static final List<String> CHANGE = List.of("get", "list", "watch", "create", "update", "patch", "delete");
    private static final List<String> READ = List.of("get", "list", "watch");
    private static final List<String> SCALE = List.of("get", "update", "patch");
    private static final List<String> PATCH = List.of("patch");

    private WorkloadPermissions() {}

    /** Returns the additional rules for the named ClusterRole. */
    static List<PolicyRule> of(String role) {
        return switch (role) {
            case Roles.MASTER -> ofMaster();
            case Roles.PROJECT_OWNER -> ofOwner();
            default ->
                ProjectRole.ofClusterRole(role)
                        .map(member -> MemberRoles.narrow(member, ofOwner()))
                        .orElse(List.of());
        };
    }

    /** On a dedicated cluster, the master also publishes resource metrics, which the embedded API server does itself. */
    static List<PolicyRule> onDedicatedCluster(String role) {
        List<PolicyRule> rules = new ArrayList<>(of(role));
        if (role.equals(Roles.MASTER)) {
            rules.add(Roles.rule("", "nodes/stats", "get"));
            rules.add(Roles.rule(Roles.METRICS, "nodes", "list"));
            // The master grants this to the members of a project, whom an admission policy restricts.
            rules.add(Roles.rule(ApiGroup.GROUP, "projects", "patch"));
            // OwnerReferencesPermissionEnforcement requires these for blockOwnerDeletion.
            rules.add(Roles.rule(
                    APPS,
                    List.of(
                            "deployments/finalizers",
                            "replicasets/finalizers",
                            "statefulsets/finalizers",
                            "daemonsets/finalizers"),
                    List.of("update")));
            rules.add(Roles.rule(BATCH, List.of("jobs/finalizers", "cronjobs/finalizers"), List.of("update")));
            rules.add(Roles.rule("", "replicationcontrollers/finalizers", "update"));
        }
        return rules;
    }

    private static List<PolicyRule> ofMaster() {
        return List.of(
                Roles.rule(APPS, "deployments", "get", "list", "watch", "patch"),
                Roles.rule(APPS, "replicasets", "get", "list", "watch", "create", "patch", "delete"),
                Roles.rule(APPS, List.of("statefulsets", "daemonsets"), List.of("get", "list", "watch")),
                Roles.rule(APPS, "controllerrevisions", "list", "watch", "create", "patch", "delete"),
                Roles.rule(
                        APPS,
                        List.of("deployments/status", "replicasets/status", "statefulsets/status", "daemonsets/status"),
                        PATCH),
                Roles.rule(
                        APPS,
                        List.of("deployments/scale", "replicasets/scale", "statefulsets/scale"),
                        List.of("update")),
                Roles.rule("", "replicationcontrollers", "get", "list", "watch"),
                Roles.rule("", "replicationcontrollers/status", "patch"),
                Roles.rule("", "replicationcontrollers/scale", "update"),
                Roles.rule(ApiGroup.GROUP, "applications/scale", "update"),
                Roles.rule("", "persistentvolumeclaims", "list", "watch", "patch"),
                Roles.rule("", "pods/eviction", "create"),
                Roles.rule(ApiGroup.GROUP, "sources", "list", "watch", "patch"),
                // The deploy tokens of former members.
                Roles.rule("", "serviceaccounts", "list", "watch", "patch", "delete"),
                Roles.rule("authorization.k8s.io", "subjectaccessreviews", "create"),
                Roles.named(Roles.rule(Roles.RBAC, "rolebindings", "create", "patch", "delete"), SourceNames.BINDING),
                Roles.named(Roles.rule(Roles.RBAC, "clusterroles", "bind"), ProjectRole.DEVELOPER.clusterRole()),
                Roles.rule("discovery.k8s.io", "endpointslices", "get", "list", "watch", "create", "update", "delete"),
                Roles.rule(BATCH, "jobs", "get", "list", "watch", "create", "delete"),
                Roles.rule(BATCH, List.of("cronjobs"), Roles.FOLLOW),
                Roles.rule(BATCH, List.of("jobs/status", "cronjobs/status"), PATCH),
                Roles.rule(POLICY, List.of("poddisruptionbudgets"), Roles.FOLLOW),
                Roles.rule(POLICY, "poddisruptionbudgets/status", "patch"),
                Roles.rule(AUTOSCALING, List.of("horizontalpodautoscalers"), Roles.FOLLOW),
                Roles.rule(AUTOSCALING, "horizontalpodautoscalers/status", "patch"));
    }

    /**
     * An owner can grant a chart's Role only these permissions and those of {@link Roles#projectOwner}. The owner
     * cannot create or update pods, because only the pods that the master creates are confined to the project, and
     * cannot write endpoints, which could send traffic to another project.
     */
    private static List<PolicyRule> ofOwner() {
        return List.of(
                Roles.rule(APPS, List.of("deployments", "replicasets", "statefulsets", "daemonsets"), CHANGE),
                Roles.rule(APPS, List.of("deployments/scale", "replicasets/scale", "statefulsets/scale"), SCALE),
                Roles.rule(APPS, List.of("controllerrevisions"), READ),
                Roles.rule(
                        APPS,
                        List.of("deployments/status", "replicasets/status", "statefulsets/status", "daemonsets/status"),
                        READ),
                Roles.rule(BATCH, List.of("jobs", "cronjobs"), CHANGE),
                Roles.rule(POLICY, List.of("poddisruptionbudgets"), CHANGE),
                Roles.rule(AUTOSCALING, List.of("horizontalpodautoscalers"), CHANGE),
                Roles.rule(
                        "",
                        List.of("services", "serviceaccounts", "secrets", "configmaps", "persistentvolumeclaims"),
                        CHANGE),
                Roles.rule("networking.k8s.io", List.of("ingresses", "networkpolicies"), CHANGE),
                Roles.rule(Roles.RBAC, List.of("roles", "rolebindings"), CHANGE),
                Roles.rule("coordination.k8s.io", List.of("leases"), CHANGE),
                Roles.rule("", "events", "get", "watch", "create", "update", "patch"),
                Roles.rule("events.k8s.io", "events", "get", "list", "watch", "create", "update", "patch"),
                Roles.rule(
                        "",
                        List.of(
                                "endpoints",
                                "replicationcontrollers",
                                "resourcequotas",
                                "limitranges",
                                "pods/status",
                                "pods/log",
                                "services/status"),
                        READ),
                Roles.rule("", "namespaces", "get"),
                Roles.rule("discovery.k8s.io", List.of("endpointslices"), READ),
                Roles.rule(ApiGroup.GROUP, List.of("releases", "runs", "customdomains", "volumes", "histories"), READ),
                Roles.rule(ApiGroup.GROUP, "applications", "update"),
                Roles.rule(ApiGroup.GROUP, List.of("sources", "builds"), CHANGE),
                Roles.rule(ApiGroup.GROUP, ImageRepository.RESOURCE, ImageRepository.PULL, ImageRepository.PUSH));
    }
}
