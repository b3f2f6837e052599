// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.install;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBinding;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.ClusterRoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import io.fabric8.kubernetes.api.model.rbac.PolicyRuleBuilder;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBuilder;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import java.util.List;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.SystemNames;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.access.Rbac;
import net.statemesh.api.billing.Pause;
import net.statemesh.api.domain.CertificateSecrets;
import net.statemesh.zone.leader.ZoneLease;
import net.statemesh.zone.plan.gateway.GatewayApi;
import net.statemesh.zone.plan.project.ProjectEgress;
import net.statemesh.zone.plan.project.ProjectObjects;

/**
 * The zone's base RBAC roles, which {@link WorkloadPermissions} extends except on an existing cluster. They grant only
 * the calls that their holders make, and what Kubernetes demands for those calls, such as holding a permission in order
 * to grant it. The {@code contract} tests fail on a refused call and on an unused grant.
 */
public final class Roles {
    public static final String MASTER = "statemesh-master";
    public static final String INGRESS = SystemNames.ROUTER;
    /** Bound to a project's owner in its namespace. */
    public static final String PROJECT_OWNER = "statemesh-project-owner";
    /** Lets every authenticated user read the zone settings. */
    static final String ZONE_READER = "statemesh-zone-reader";

    /** The Role for the leader's Lease. */
    static final String LEADER = "statemesh-leader";

    /** The optional API group of pod metrics. */
    static final String METRICS = "metrics.k8s.io";

    static final String COORDINATION = "coordination.k8s.io";
    static final String RBAC = "rbac.authorization.k8s.io";

    private static final List<String> LIST = List.of("list");
    static final List<String> FOLLOW = List.of("list", "watch");

    private Roles() {}

    static ClusterRole master() {
        return clusterRole(
                MASTER,
                rule(ApiGroup.GROUP, "applications", "list", "watch", "create", "update", "patch", "delete"),
                rule(ApiGroup.GROUP, "projects", "list", "watch", "update"),
                rule(ApiGroup.GROUP, "releases", "list", "watch", "create", "update", "delete"),
                rule(ApiGroup.GROUP, "runs", "get", "list", "watch", "create", "delete"),
                rule(ApiGroup.GROUP, "runs/status", "update"),
                rule(ApiGroup.GROUP, "virtualmachines", "list", "watch", "patch", "delete"),
                rule(ApiGroup.GROUP, "virtualmachines/status", "update"),
                rule(ApiGroup.GROUP, List.of("volumes"), FOLLOW),
                rule(ApiGroup.GROUP, "buckets", "list", "watch", "create", "patch", "delete"),
                rule(ApiGroup.GROUP, "buckets/status", "update"),
                rule(ApiGroup.GROUP, "databases", "list", "watch", "create", "patch", "delete"),
                rule(ApiGroup.GROUP, "databases/status", "update"),
                rule(ApiGroup.GROUP, "deletedstores", "list", "watch", "create", "patch", "delete"),
                rule(ApiGroup.GROUP, "deletedstores/status", "update"),
                named(rule(RBAC, "rolebindings", "create", "patch"), ServicePermissions.NAME),
                named(rule(RBAC, "clusterroles", "bind"), ServicePermissions.NAME),
                rule(ApiGroup.GROUP, List.of("customdomains"), FOLLOW),
                rule(ApiGroup.GROUP, "customdomains/status", "update"),
                rule(ApiGroup.GROUP, "filesystems", "list", "watch", "create", "patch", "delete"),
                rule(ApiGroup.GROUP, "filesystems/status", "update"),
                rule(
                        ApiGroup.GROUP,
                        List.of("applications/status", "projects/status", "releases/status"),
                        List.of("update")),
                // Some clusters require this for pods that block their application's deletion.
                rule(ApiGroup.GROUP, "applications/finalizers", "update"),
                rule(ApiGroup.GROUP, "histories", "get", "list", "create", "update", "delete"),
                rule("", "pods", "get", "list", "watch", "create", "patch", "delete"),
                rule("", "pods/log", "get"),
                rule("", "pods/binding", "create"),
                rule("", List.of("pods/status", "nodes/status"), List.of("patch")),
                rule("", "nodes", "get", "list", "watch"),
                rule("", "namespaces", "list", "watch", "create", "patch", "delete"),
                rule("", "events", "list", "watch", "create", "patch"),
                rule("", "services", "list", "watch", "create", "update", "delete"),
                // The files and volumes of applications.
                rule("", List.of("configmaps", "persistentvolumeclaims"), List.of("get", "create", "update")),
                rule("", "persistentvolumes", "get"),
                projectObjectRule("", "resourcequotas"),
                named(
                        rule("", "resourcequotas", "list", "watch", "create", "patch", "delete"),
                        Pause.SUSPENDED.quota()),
                // One for the project, and one for each application with access rules.
                rule("networking.k8s.io", "networkpolicies", "list", "watch", "create", "patch", "delete"),
                rule("networking.k8s.io", List.of("ingresses", "ingressclasses"), FOLLOW),
                rule("networking.k8s.io", "ingresses/status", "update"),
                // One for each Gateway API route.
                rule("networking.k8s.io", "ingresses", "create", "update", "delete"),
                rule(GatewayApi.GROUP, "gatewayclasses", "list", "watch", "create"),
                rule(GatewayApi.GROUP, List.of("backendtlspolicies"), FOLLOW),
                rule(GatewayApi.GROUP, "backendtlspolicies/status", "update"),
                rule(GatewayApi.GROUP, List.of("gateways", "httproutes", "grpcroutes"), FOLLOW),
                rule(
                        GatewayApi.GROUP,
                        List.of("gatewayclasses/status", "gateways/status", "httproutes/status", "grpcroutes/status"),
                        List.of("update")),
                rule(METRICS, "pods", "list"),
                named(rule(RBAC, "rolebindings", "create", "patch", "delete"), ProjectObjects.NAME),
                // The members of projects.
                rule(RBAC, List.of("rolebindings"), FOLLOW),
                named(rule(RBAC, "rolebindings", "create", "patch", "delete"), ConsoleNames.MEMBERS_ROLE),
                named(rule(RBAC, "clusterroles", "bind"), ConsoleNames.MEMBERS_ROLE),
                rule(
                        RBAC,
                        List.of("clusterroles", "clusterrolebindings"),
                        List.of("list", "watch", "create", "patch", "delete")),
                rule(RBAC, "roles", "list", "watch", "update"),
                // RBAC lets the master grant only what it holds itself. Owners may get their project, and deploy
                // tokens their releases.
                rule(ApiGroup.GROUP, List.of("projects", "releases"), List.of("get")),
                named(rule(RBAC, "clusterroles", "bind"), PROJECT_OWNER));
    }

    /** Grants access to the one object of a resource that the master keeps in each project. */
    private static PolicyRule projectObjectRule(String group, String resource) {
        return named(rule(group, resource, "list", "watch", "create", "patch", "delete"), ProjectObjects.NAME);
    }

    /** Lets masters hold the Lease and recreate it if it is deleted. */
    static Role leader() {
        return role(
                SystemNames.NAMESPACE,
                LEADER,
                named(rule(COORDINATION, "leases", "get", "update"), ZoneLease.NAME),
                rule(COORDINATION, "leases", "create"));
    }

    static RoleBinding leaderBinding() {
        return mastersBinding(SystemNames.NAMESPACE, LEADER);
    }

    /** Lets masters read the nodes' Leases. */
    static Role leaseReader() {
        return role(ZoneManifests.NODE_LEASE_NAMESPACE, MASTER, rule(COORDINATION, "leases", "get", "list", "watch"));
    }

    static RoleBinding leaseReaderBinding() {
        return mastersBinding(ZoneManifests.NODE_LEASE_NAMESPACE, MASTER);
    }

    static ClusterRole ingress() {
        return clusterRole(
                INGRESS,
                rule(ApiGroup.GROUP, List.of("applications", "customdomains"), FOLLOW),
                rule("", "events", "create", "patch"),
                rule("networking.k8s.io", List.of("ingresses"), FOLLOW),
                named(rule("", List.of("resourcequotas"), FOLLOW), Pause.SUSPENDED.quota()),
                rule("", List.of("pods", "nodes", "services"), FOLLOW));
    }

    /** Lets the master store issued certificates and routers read them. */
    static List<HasMetadata> ofCertificates() {
        String namespace = CertificateSecrets.NAMESPACE;
        return List.of(
                role(namespace, MASTER, rule("", "secrets", "get", "list", "create", "update", "delete")),
                mastersBinding(namespace, MASTER),
                role(namespace, INGRESS, rule("", List.of("secrets"), FOLLOW)),
                routersBinding(namespace));
    }

    /** Lets routers report request counts. */
    static Role trafficReporter() {
        return role(
                SystemNames.NAMESPACE, INGRESS, named(rule("", "configmaps", "patch"), SystemNames.TRAFFIC_CONFIG_MAP));
    }

    static RoleBinding trafficReporterBinding() {
        return routersBinding(SystemNames.NAMESPACE);
    }

    private static RoleBinding routersBinding(String namespace) {
        return roleBinding(namespace, INGRESS, group(SystemNames.INGRESS_GROUP), serviceAccount(INGRESS));
    }

    /**
     * Lets the master store the node set, read the routers' traffic reports, and give each node or member service
     * account a health key that only it can read.
     */
    static Role masterSecrets() {
        return role(
                SystemNames.NAMESPACE,
                MASTER,
                // The master needs get and watch in order to grant them to nodes.
                rule("", "secrets", "get", "list", "watch", "create", "patch", "delete"),
                named(rule("", "secrets", "update"), SystemNames.HEALTH_SECRET),
                named(rule("", "configmaps", "patch"), SystemNames.NODE_SET_CONFIG_MAP),
                named(rule("", "configmaps", "list", "watch"), SystemNames.TRAFFIC_CONFIG_MAP),
                rule("", "serviceaccounts", "create", "patch", "delete"),
                rule(RBAC, List.of("roles", "rolebindings"), List.of("create", "patch", "delete")));
    }

    static RoleBinding masterSecretsBinding() {
        return mastersBinding(SystemNames.NAMESPACE, MASTER);
    }

    static ClusterRole projectOwner() {
        return clusterRole(
                PROJECT_OWNER,
                rule(ApiGroup.GROUP, "applications", "get", "list", "watch", "create", "patch", "delete"),
                rule(ApiGroup.GROUP, "applications/scale", "patch"),
                rule(ApiGroup.GROUP, "virtualmachines", "get", "list", "watch", "create", "patch", "delete"),
                rule(ApiGroup.GROUP, "buckets", "get", "list", "watch", "create", "patch", "delete"),
                rule(ApiGroup.GROUP, "databases", "get", "list", "watch", "create", "patch", "delete"),
                rule(ApiGroup.GROUP, "deletedstores", "get", "list", "watch", "patch"),
                rule(ApiGroup.GROUP, "releases", "get", "list"),
                rule(ApiGroup.GROUP, "customdomains", "list", "watch", "create", "patch", "delete"),
                rule(ApiGroup.GROUP, "filesystems", "get", "list", "watch", "create", "patch", "delete"),
                rule(ApiGroup.GROUP, "runs", "list", "watch", "create", "patch"),
                rule(ApiGroup.GROUP, "volumes", "list", "watch", "patch"),
                rule("", "persistentvolumeclaims", "get", "list", "create", "patch", "delete"),
                rule(ApiGroup.GROUP, "histories", "get", "list"),
                rule("", List.of("secrets", "configmaps"), List.of("get", "list", "create", "patch", "delete")),
                rule("", "pods", "get", "list", "watch", "delete"),
                rule("", "pods/log", "get"),
                rule("", List.of("pods/exec", "pods/portforward"), List.of("get", "create")),
                rule("", "events", "list"),
                // Deploy tokens.
                rule("", "serviceaccounts", "list", "create", "patch", "delete"),
                rule("", "serviceaccounts/token", "create"),
                rule(RBAC, List.of("roles", "rolebindings"), List.of("create")),
                // Members.
                rule(RBAC, "rolebindings", "list", "delete"),
                // kubectl get all, and kubectl get endpoints
                rule("", List.of("services", "endpoints", "replicationcontrollers"), LIST),
                rule("apps", List.of("deployments", "replicasets", "statefulsets", "daemonsets"), LIST),
                rule("batch", List.of("jobs", "cronjobs"), LIST),
                rule("autoscaling", List.of("horizontalpodautoscalers"), LIST),
                rule(METRICS, "pods", "get", "list"),
                rule("", "resourcequotas", "list"),
                named(rule("", "resourcequotas", "get"), ProjectObjects.NAME),
                rule("networking.k8s.io", "networkpolicies", "list"),
                named(rule("networking.k8s.io", "networkpolicies", "get"), ProjectObjects.NAME),
                named(rule("networking.k8s.io", "networkpolicies", "get"), ProjectEgress.NAME));
    }

    static Role zoneReader() {
        return role(
                SystemNames.NAMESPACE,
                ZONE_READER,
                named(rule("", "configmaps", "get", "list", "watch"), SystemNames.ZONE_CONFIG_MAP),
                named(rule("", "configmaps", "get"), SystemNames.TEMPLATES_CONFIG_MAP));
    }

    static RoleBinding zoneReaderBinding() {
        return roleBinding(SystemNames.NAMESPACE, ZONE_READER, group("system:authenticated"));
    }

    static RoleBinding mastersBinding(String namespace, String role) {
        return roleBinding(namespace, role, group(SystemNames.MASTERS_GROUP), serviceAccount(MASTER));
    }

    static RoleBinding roleBinding(String namespace, String role, Subject... subjects) {
        return new RoleBindingBuilder()
                .withMetadata(ObjectMetadata.named(namespace, role))
                .withNewRoleRef(RBAC, "Role", role)
                .withSubjects(subjects)
                .build();
    }

    /** Binds the role to a certificate group and to the service account with the role's name. */
    static ClusterRoleBinding binding(String role, String group) {
        return clusterBinding(role, group(group), serviceAccount(role));
    }

    static ClusterRoleBinding clusterBinding(String role, Subject... subjects) {
        return new ClusterRoleBindingBuilder()
                .withMetadata(ObjectMetadata.named(role))
                .withNewRoleRef(RBAC, "ClusterRole", role)
                .withSubjects(subjects)
                .build();
    }

    static Subject user(String name) {
        return new Subject(RBAC, "User", name, null);
    }

    static Subject group(String name) {
        return new Subject(RBAC, "Group", name, null);
    }

    static Subject serviceAccount(String name) {
        return new Subject("", "ServiceAccount", name, SystemNames.NAMESPACE);
    }

    /** Builds a service account for pods, or for external components if the cluster signs no certificates. */
    static ServiceAccount account(String name) {
        return new ServiceAccountBuilder()
                .withMetadata(ObjectMetadata.named(SystemNames.NAMESPACE, name))
                .withAutomountServiceAccountToken(false)
                .build();
    }

    static ClusterRole clusterRole(String name, PolicyRule... rules) {
        return new ClusterRoleBuilder()
                .withMetadata(ObjectMetadata.named(name))
                .withRules(rules)
                .build();
    }

    static Role role(String namespace, String name, PolicyRule... rules) {
        return new RoleBuilder()
                .withMetadata(ObjectMetadata.named(namespace, name))
                .withRules(rules)
                .build();
    }

    static PolicyRule rule(String group, String resource, String... verbs) {
        return Rbac.rule(group, resource, verbs);
    }

    static PolicyRule rule(String group, List<String> resources, List<String> verbs) {
        return new PolicyRuleBuilder()
                .withApiGroups(group)
                .withResources(resources)
                .withVerbs(verbs)
                .build();
    }

    static PolicyRule named(PolicyRule rule, String name) {
        return Rbac.only(rule, name);
    }
}
