// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.admission;

import static net.statemesh.zone.admission.PolicyBuilder.CREATE;
import static net.statemesh.zone.admission.PolicyBuilder.DELETE;
import static net.statemesh.zone.admission.PolicyBuilder.UPDATE;

import java.util.List;
import net.statemesh.api.Labels;
import net.statemesh.api.SystemNames;
import net.statemesh.api.price.PriceList;
import net.statemesh.zone.plan.project.ProjectObjects;

/**
 * Confines the master's writes of the kinds below to projects and the zone's own namespaces. RBAC cannot do that,
 * because projects are namespaces that the master itself creates.
 */
final class MasterPolicies {
    private static final String RBAC = "rbac.authorization.k8s.io";
    private static final String IN_SYSTEM = "request.namespace == '" + SystemNames.NAMESPACE + "'";
    private static final String IN_PROJECT = "request.namespace in ['" + SystemNames.DEFAULT_PROJECT + "', "
            + Cel.label("namespaceObject", Labels.PROJECT) + "]";
    private static final String NO_PROJECT =
            "the namespace ${request.namespace} is not a project, and the master writes ${request.resource.resource} only in projects; create one with: statemesh projects create NAME";

    private MasterPolicies() {}

    /** @param hasMemberPods whether the master runs the health members as pods in the zone's namespace */
    static PolicyBuilder pods(boolean hasMemberPods) {
        return ofMaster("pods")
                .on("", List.of("pods"), CREATE, UPDATE)
                .when(
                        "starts-containers",
                        "oldObject == null || " + Cel.containers("object.spec") + " != "
                                + Cel.containers("oldObject.spec"))
                .let(
                        "isMember",
                        hasMemberPods + " && " + IN_SYSTEM
                                + " && object.spec.?serviceAccountName.orValue('').startsWith('member-')")
                .let("containers", Cel.containers("object.spec"))
                .require("oldObject == null", "the master may not change the containers of a pod")
                .require("variables.isMember || " + IN_PROJECT, NO_PROJECT)
                // The namespace "default" of an existing cluster has no Pod Security level.
                .let(
                        "hasPodSecurity",
                        "!variables.isMember && " + Cel.label("namespaceObject", Labels.POD_SECURITY) + " != ''")
                .require(
                        """
                        variables.hasPodSecurity
                          || ((variables.isMember || !object.spec.?hostNetwork.orValue(false))
                            && !object.spec.?hostPID.orValue(false) && !object.spec.?hostIPC.orValue(false)
                            && object.spec.?volumes.orValue([]).all(v, !has(v.hostPath))
                            && variables.containers.all(c, !c.?securityContext.?privileged.orValue(false)
                              && !c.?securityContext.?capabilities.?add.hasValue()))
                        """,
                        "the master may not create a pod with host namespaces, host paths, privileges or added capabilities in the namespace ${request.namespace}");
    }

    /** Without this policy, the master could declare any namespace a project, or lower its Pod Security level. */
    static PolicyBuilder namespaces() {
        return ofMaster("namespaces")
                .on("", List.of("namespaces"), CREATE, UPDATE, DELETE)
                .require(
                        "oldObject == null || request.name in ['" + SystemNames.DEFAULT_PROJECT + "', "
                                + Cel.label("oldObject", Labels.PROJECT) + "]",
                        "the namespace ${request.name} is not a project, so the master may not change it")
                .let("level", Cel.label("object", Labels.POD_SECURITY))
                .let("oldLevel", Cel.label("oldObject", Labels.POD_SECURITY))
                .require(
                        "object == null || variables.level == variables.oldLevel || [variables.oldLevel, variables.level] == ['', 'baseline']"
                                + " || (request.name == 'default' && [variables.oldLevel, variables.level] == ['baseline', ''])",
                        "the master may set the label " + Labels.POD_SECURITY
                                + " only to baseline, and only where it is absent");
    }

    /** A role binding or a ConfigMap in {@code kube-system} is as powerful as a pod there. */
    static PolicyBuilder objects() {
        return ofMaster("objects")
                .on("", List.of("configmaps", "persistentvolumeclaims", "serviceaccounts"), CREATE, UPDATE)
                .on(RBAC, List.of("roles", "rolebindings"), CREATE, UPDATE)
                .let("isUsage", "object.kind == 'ConfigMap' && request.namespace == '" + PriceList.NAMESPACE + "'")
                .require("variables.isUsage || " + IN_SYSTEM + " || " + IN_PROJECT, NO_PROJECT);
    }

    /**
     * The master may bind the owner's role, which includes exec and tokens. It must not get those outside of projects.
     */
    static PolicyBuilder credentials() {
        return ofMaster("credentials")
                .on("", List.of("secrets"), CREATE)
                .on(RBAC, List.of("rolebindings", "clusterrolebindings"), CREATE, UPDATE)
                .require(
                        "object.kind != 'Secret' || dyn(object).type != 'kubernetes.io/service-account-token'",
                        "the master may not create service account tokens")
                .require(
                        "object.kind != 'RoleBinding' || !(" + IN_SYSTEM + ") || dyn(object).roleRef.kind == 'Role'",
                        "the master may not bind a ClusterRole in the namespace " + SystemNames.NAMESPACE)
                .require(
                        "object.kind != 'ClusterRoleBinding' || dyn(object).roleRef.name.startsWith('"
                                + ProjectObjects.NAME + ":')",
                        "the master may not bind the role ${dyn(object).roleRef.name} in the whole cluster");
    }

    private static PolicyBuilder ofMaster(String subject) {
        return new PolicyBuilder("statemesh-master-" + subject).when("master", Cel.IS_MASTER);
    }
}
