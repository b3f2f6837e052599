// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.admission;

import java.util.List;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.project.ProjectTrust;

/**
 * Lets a project's owners change its lowest trust tier and nothing else. RBAC cannot restrict a write to one field, so
 * members have the verb {@code patch}, and this policy restricts all who may not also update the Project.
 */
final class ProjectTrustPolicy {
    private static final String PROJECTS = "authorizer.group('" + ApiGroup.GROUP + "').resource('projects')";

    private ProjectTrustPolicy() {}

    static PolicyBuilder policy() {
        PolicyBuilder policy = new PolicyBuilder("statemesh-project-trust")
                .on(ApiGroup.GROUP, List.of("projects"), PolicyBuilder.UPDATE)
                .when("cannot-update", "!" + PROJECTS + ".name(request.name).check('update').allowed()")
                .when("cannot-patch-all", "!" + PROJECTS + ".check('patch').allowed()")
                // Among the members, only owners manage other members.
                .require(
                        "authorizer.group('rbac.authorization.k8s.io').resource('rolebindings').namespace(request.name).check('create').allowed()",
                        "only an owner of the project ${request.name} can change it; ask an owner or the zone administrator")
                .forbid(
                        "fields",
                        Cel.changedKeys("?spec") + ".filter(k, k != '" + ProjectTrust.FIELD + "')",
                        "only the zone administrator can change ${found}; an owner can change spec."
                                + ProjectTrust.FIELD);
        for (String field : List.of("labels", "annotations", "finalizers", "ownerReferences", "generateName")) {
            policy.require(
                    "dyn(object.metadata).?%1$s == dyn(oldObject.metadata).?%1$s".formatted(field),
                    "only the zone administrator can change metadata." + field + "; an owner can change spec."
                            + ProjectTrust.FIELD + " with kubectl patch");
        }
        return policy;
    }
}
