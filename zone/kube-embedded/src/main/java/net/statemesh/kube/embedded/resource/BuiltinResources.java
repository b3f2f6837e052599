// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.resource;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import net.statemesh.kube.embedded.schema.BuiltinTypes;

/** The built-in kinds that this server supports. */
final class BuiltinResources {
    private static final List<String> NONE = List.of();
    private static final List<String> ALL = List.of("all");
    private static final Set<String> STATUS = Set.of("status");
    private static final Set<String> SCALED = Set.of("status", "scale");

    private final BuiltinTypes types;
    private final List<ResourceType> found = new ArrayList<>();

    private BuiltinResources(BuiltinTypes types) {
        this.types = types;
    }

    static List<ResourceType> of(BuiltinTypes types) {
        BuiltinResources builtin = new BuiltinResources(types);
        builtin.core();
        builtin.workloads();
        builtin.policies();
        builtin.groups();
        builtin.reviews();
        builtin.metrics();
        builtin.view("horizontalpodautoscalers.autoscaling", "autoscaling", "api.autoscaling.v1.");
        builtin.view("events", "events.k8s.io", "api.events.v1.");
        return List.copyOf(builtin.found);
    }

    private void core() {
        String core = "api.core.v1.";
        stored("", "Namespace", core, "namespaces", false, List.of("ns"), NONE, Set.of("status", "finalize"));
        stored("", "Node", core, "nodes", false, List.of("no"), NONE, Set.of("status", "proxy"));
        stored(
                "",
                "Pod",
                core,
                "pods",
                true,
                List.of("po"),
                ALL,
                Set.of("status", "binding", "eviction", "log", "exec", "attach", "portforward", "proxy"));
        stored("", "Service", core, "services", true, List.of("svc"), ALL, Set.of("status", "proxy"));
        stored("", "Endpoints", core, "endpoints", true, List.of("ep"), NONE, Set.of());
        stored("", "Secret", core, "secrets", true, NONE, NONE, Set.of());
        stored("", "ConfigMap", core, "configmaps", true, List.of("cm"), NONE, Set.of());
        stored("", "Event", core, "events", true, List.of("ev"), NONE, Set.of());
        stored("", "ServiceAccount", core, "serviceaccounts", true, List.of("sa"), NONE, Set.of("token"));
        stored("", "ResourceQuota", core, "resourcequotas", true, List.of("quota"), NONE, Set.of("status"));
        stored("", "PersistentVolume", core, "persistentvolumes", false, List.of("pv"), NONE, Set.of("status"));
        stored(
                "",
                "PersistentVolumeClaim",
                core,
                "persistentvolumeclaims",
                true,
                List.of("pvc"),
                NONE,
                Set.of("status"));
        createOnly("", "Binding", core, "bindings", true);
    }

    private void workloads() {
        String core = "api.core.v1.";
        String apps = "api.apps.v1.";
        stored("", "ReplicationController", core, "replicationcontrollers", true, List.of("rc"), ALL, SCALED);
        stored("", "PodTemplate", core, "podtemplates", true, NONE, NONE, Set.of());
        stored("apps", "DaemonSet", apps, "daemonsets", true, List.of("ds"), ALL, STATUS);
        stored("apps", "Deployment", apps, "deployments", true, List.of("deploy"), ALL, SCALED);
        stored("apps", "ReplicaSet", apps, "replicasets", true, List.of("rs"), ALL, SCALED);
        stored("apps", "StatefulSet", apps, "statefulsets", true, List.of("sts"), ALL, SCALED);
        stored("apps", "ControllerRevision", apps, "controllerrevisions", true, NONE, NONE, Set.of());
        stored(
                "autoscaling",
                "HorizontalPodAutoscaler",
                "api.autoscaling.v2.",
                "horizontalpodautoscalers",
                true,
                List.of("hpa"),
                ALL,
                STATUS);
        stored("batch", "CronJob", "api.batch.v1.", "cronjobs", true, List.of("cj"), ALL, STATUS);
        stored("batch", "Job", "api.batch.v1.", "jobs", true, NONE, ALL, STATUS);
        stored("networking.k8s.io", "Ingress", "api.networking.v1.", "ingresses", true, List.of("ing"), NONE, STATUS);
        stored(
                "networking.k8s.io",
                "IngressClass",
                "api.networking.v1.",
                "ingressclasses",
                false,
                NONE,
                NONE,
                Set.of());
    }

    private void policies() {
        stored("", "LimitRange", "api.core.v1.", "limitranges", true, List.of("limits"), NONE, Set.of());
        stored(
                "policy",
                "PodDisruptionBudget",
                "api.policy.v1.",
                "poddisruptionbudgets",
                true,
                List.of("pdb"),
                NONE,
                STATUS);
        stored(
                "scheduling.k8s.io",
                "PriorityClass",
                "api.scheduling.v1.",
                "priorityclasses",
                false,
                List.of("pc"),
                NONE,
                Set.of());
        stored("node.k8s.io", "RuntimeClass", "api.node.v1.", "runtimeclasses", false, NONE, NONE, Set.of());
        for (String kind : List.of("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration")) {
            stored(
                    "admissionregistration.k8s.io",
                    kind,
                    "api.admissionregistration.v1.",
                    kind.toLowerCase(Locale.ROOT) + "s",
                    false,
                    NONE,
                    List.of("api-extensions"),
                    Set.of());
        }
    }

    private void groups() {
        String rbac = "rbac.authorization.k8s.io";
        stored("coordination.k8s.io", "Lease", "api.coordination.v1.", "leases", true, NONE, NONE, Set.of());
        stored("discovery.k8s.io", "EndpointSlice", "api.discovery.v1.", "endpointslices", true, NONE, NONE, Set.of());
        stored(
                "networking.k8s.io",
                "NetworkPolicy",
                "api.networking.v1.",
                "networkpolicies",
                true,
                List.of("netpol"),
                NONE,
                Set.of());
        stored(
                "storage.k8s.io",
                "StorageClass",
                "api.storage.v1.",
                "storageclasses",
                false,
                List.of("sc"),
                NONE,
                Set.of());
        stored(rbac, "Role", "api.rbac.v1.", "roles", true, NONE, NONE, Set.of());
        stored(rbac, "RoleBinding", "api.rbac.v1.", "rolebindings", true, NONE, NONE, Set.of());
        stored(rbac, "ClusterRole", "api.rbac.v1.", "clusterroles", false, NONE, NONE, Set.of());
        stored(rbac, "ClusterRoleBinding", "api.rbac.v1.", "clusterrolebindings", false, NONE, NONE, Set.of());
        stored(
                "apiextensions.k8s.io",
                "CustomResourceDefinition",
                "apiextensions-apiserver.pkg.apis.apiextensions.v1.",
                "customresourcedefinitions",
                false,
                List.of("crd", "crds"),
                List.of("api-extensions"),
                Set.of("status"));
    }

    private void metrics() {
        String definitions = "metrics.pkg.apis.metrics.v1beta1.";
        String group = "metrics.k8s.io";
        List<String> read = List.of("get", "list");
        add(group, "NodeMetrics", definitions, "nodes", false, NONE, NONE, Set.of(), read);
        add(group, "PodMetrics", definitions, "pods", true, NONE, NONE, Set.of(), read);
    }

    private void reviews() {
        String authn = "authentication.k8s.io";
        String authz = "authorization.k8s.io";
        createOnly(authn, "TokenReview", "api.authentication.v1.", "tokenreviews", false);
        createOnly(authn, "SelfSubjectReview", "api.authentication.v1.", "selfsubjectreviews", false);
        createOnly(authz, "SelfSubjectAccessReview", "api.authorization.v1.", "selfsubjectaccessreviews", false);
        createOnly(authz, "SelfSubjectRulesReview", "api.authorization.v1.", "selfsubjectrulesreviews", false);
        createOnly(authz, "SubjectAccessReview", "api.authorization.v1.", "subjectaccessreviews", false);
        createOnly(authz, "LocalSubjectAccessReview", "api.authorization.v1.", "localsubjectaccessreviews", true);
    }

    private void view(String id, String group, String definitions) {
        ResourceType kept =
                found.stream().filter(each -> each.id().equals(id)).findFirst().orElseThrow();
        found.add(kept.viewedAs(group, "v1", types.schema(definitions + kept.kind())));
    }

    private void stored(
            String group,
            String kind,
            String definitions,
            String plural,
            boolean namespaced,
            List<String> shortNames,
            List<String> categories,
            Set<String> subresources) {
        add(group, kind, definitions, plural, namespaced, shortNames, categories, subresources, ResourceType.STORED);
    }

    private void createOnly(String group, String kind, String definitions, String plural, boolean namespaced) {
        add(group, kind, definitions, plural, namespaced, NONE, NONE, Set.of(), List.of("create"));
    }

    private void add(
            String group,
            String kind,
            String definitions,
            String plural,
            boolean namespaced,
            List<String> shortNames,
            List<String> categories,
            Set<String> subresources,
            List<String> verbs) {
        found.add(new ResourceType(
                group,
                List.of(definitions.split("\\.", 0)).getLast(),
                plural,
                kind.toLowerCase(Locale.ROOT),
                kind,
                namespaced,
                shortNames,
                categories,
                subresources,
                verbs,
                types.schema(definitions + kind),
                null));
    }
}
