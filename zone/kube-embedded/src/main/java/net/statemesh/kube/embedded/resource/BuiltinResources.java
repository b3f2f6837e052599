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
    private static final List<String> EXTENSIONS = List.of("api-extensions");
    private static final List<String> CREATE = List.of("create");

    private final BuiltinTypes types;
    private final List<ResourceType> found = new ArrayList<>();
    private final Group core = new Group("", "api.core.v1.");
    private final Group networking = new Group("networking.k8s.io", "api.networking.v1.");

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
        core.clusterScoped("Namespace", "namespaces", List.of("ns"), NONE, "status", "finalize");
        core.clusterScoped("Node", "nodes", List.of("no"), NONE, "status", "proxy");
        core.namespaced(
                "Pod",
                "pods",
                List.of("po"),
                ALL,
                "status",
                "binding",
                "eviction",
                "log",
                "exec",
                "attach",
                "portforward",
                "proxy");
        core.namespaced("Service", "services", List.of("svc"), ALL, "status", "proxy");
        core.namespaced("Endpoints", "endpoints", List.of("ep"), NONE);
        core.namespaced("Secret", "secrets", NONE, NONE);
        core.namespaced("ConfigMap", "configmaps", List.of("cm"), NONE);
        core.namespaced("Event", "events", List.of("ev"), NONE);
        core.namespaced("ServiceAccount", "serviceaccounts", List.of("sa"), NONE, "token");
        core.namespaced("ResourceQuota", "resourcequotas", List.of("quota"), NONE, "status");
        core.clusterScoped("PersistentVolume", "persistentvolumes", List.of("pv"), NONE, "status");
        core.namespaced("PersistentVolumeClaim", "persistentvolumeclaims", List.of("pvc"), NONE, "status");
        core.notStored("Binding", "bindings", true, CREATE);
        core.namespaced("ReplicationController", "replicationcontrollers", List.of("rc"), ALL, "status", "scale");
        core.namespaced("PodTemplate", "podtemplates", NONE, NONE);
    }

    private void workloads() {
        Group apps = new Group("apps", "api.apps.v1.");
        apps.namespaced("DaemonSet", "daemonsets", List.of("ds"), ALL, "status");
        apps.namespaced("Deployment", "deployments", List.of("deploy"), ALL, "status", "scale");
        apps.namespaced("ReplicaSet", "replicasets", List.of("rs"), ALL, "status", "scale");
        apps.namespaced("StatefulSet", "statefulsets", List.of("sts"), ALL, "status", "scale");
        apps.namespaced("ControllerRevision", "controllerrevisions", NONE, NONE);
        new Group("autoscaling", "api.autoscaling.v2.")
                .namespaced("HorizontalPodAutoscaler", "horizontalpodautoscalers", List.of("hpa"), ALL, "status");
        Group batch = new Group("batch", "api.batch.v1.");
        batch.namespaced("CronJob", "cronjobs", List.of("cj"), ALL, "status");
        batch.namespaced("Job", "jobs", NONE, ALL, "status");
        networking.namespaced("Ingress", "ingresses", List.of("ing"), NONE, "status");
        networking.clusterScoped("IngressClass", "ingressclasses", NONE, NONE);
    }

    private void policies() {
        core.namespaced("LimitRange", "limitranges", List.of("limits"), NONE);
        new Group("policy", "api.policy.v1.")
                .namespaced("PodDisruptionBudget", "poddisruptionbudgets", List.of("pdb"), NONE, "status");
        new Group("scheduling.k8s.io", "api.scheduling.v1.")
                .clusterScoped("PriorityClass", "priorityclasses", List.of("pc"), NONE);
        new Group("node.k8s.io", "api.node.v1.").clusterScoped("RuntimeClass", "runtimeclasses", NONE, NONE);
        Group admission = new Group("admissionregistration.k8s.io", "api.admissionregistration.v1.");
        for (String kind : List.of("MutatingWebhookConfiguration", "ValidatingWebhookConfiguration")) {
            admission.clusterScoped(kind, kind.toLowerCase(Locale.ROOT) + "s", NONE, EXTENSIONS);
        }
    }

    private void groups() {
        new Group("coordination.k8s.io", "api.coordination.v1.").namespaced("Lease", "leases", NONE, NONE);
        new Group("discovery.k8s.io", "api.discovery.v1.").namespaced("EndpointSlice", "endpointslices", NONE, NONE);
        networking.namespaced("NetworkPolicy", "networkpolicies", List.of("netpol"), NONE);
        new Group("storage.k8s.io", "api.storage.v1.")
                .clusterScoped("StorageClass", "storageclasses", List.of("sc"), NONE);
        Group rbac = new Group("rbac.authorization.k8s.io", "api.rbac.v1.");
        rbac.namespaced("Role", "roles", NONE, NONE);
        rbac.namespaced("RoleBinding", "rolebindings", NONE, NONE);
        rbac.clusterScoped("ClusterRole", "clusterroles", NONE, NONE);
        rbac.clusterScoped("ClusterRoleBinding", "clusterrolebindings", NONE, NONE);
        new Group("apiextensions.k8s.io", "apiextensions-apiserver.pkg.apis.apiextensions.v1.")
                .clusterScoped(
                        "CustomResourceDefinition",
                        "customresourcedefinitions",
                        List.of("crd", "crds"),
                        EXTENSIONS,
                        "status");
    }

    private void metrics() {
        Group metrics = new Group("metrics.k8s.io", "metrics.pkg.apis.metrics.v1beta1.");
        List<String> read = List.of("get", "list");
        metrics.notStored("NodeMetrics", "nodes", false, read);
        metrics.notStored("PodMetrics", "pods", true, read);
    }

    private void reviews() {
        Group authn = new Group("authentication.k8s.io", "api.authentication.v1.");
        authn.notStored("TokenReview", "tokenreviews", false, CREATE);
        authn.notStored("SelfSubjectReview", "selfsubjectreviews", false, CREATE);
        Group authz = new Group("authorization.k8s.io", "api.authorization.v1.");
        authz.notStored("SelfSubjectAccessReview", "selfsubjectaccessreviews", false, CREATE);
        authz.notStored("SelfSubjectRulesReview", "selfsubjectrulesreviews", false, CREATE);
        authz.notStored("SubjectAccessReview", "subjectaccessreviews", false, CREATE);
        authz.notStored("LocalSubjectAccessReview", "localsubjectaccessreviews", true, CREATE);
    }

    private void view(String id, String group, String definitions) {
        ResourceType kept =
                found.stream().filter(each -> each.id().equals(id)).findFirst().orElseThrow();
        found.add(kept.viewedAs(group, "v1", types.schema(definitions + kept.kind())));
    }

    /** An API group, with the prefix of its schemas' names, which ends with its version. */
    private final class Group {
        private final String group;
        private final String definitions;

        Group(String group, String definitions) {
            this.group = group;
            this.definitions = definitions;
        }

        void namespaced(
                String kind, String plural, List<String> shortNames, List<String> categories, String... subresources) {
            add(kind, plural, true, shortNames, categories, Set.of(subresources), ResourceType.STORED);
        }

        void clusterScoped(
                String kind, String plural, List<String> shortNames, List<String> categories, String... subresources) {
            add(kind, plural, false, shortNames, categories, Set.of(subresources), ResourceType.STORED);
        }

        void notStored(String kind, String plural, boolean namespaced, List<String> verbs) {
            add(kind, plural, namespaced, NONE, NONE, Set.of(), verbs);
        }

        private void add(
                String kind,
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
}
