// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.admission;

import net.statemesh.api.ApiGroup;

/** Denies writes in a project whose API objects exceed its quota. Deletions and status updates continue. */
public final class ApiObjectPolicy {
    /** The master sets this label on the project's namespace. The policy is evaluated nowhere else. */
    public static final String LABEL = ApiGroup.GROUP + "/api-objects-quota";

    /** The project's users and service accounts cannot write, but failed replicas are still replaced. */
    public static final String EXCEEDED = "exceeded";

    /** The master also creates no more pods, Jobs and runs, through which a small template can multiply. */
    public static final String EXCEEDED_TWICE = "exceeded-twice";

    private ApiObjectPolicy() {}

    static PolicyBuilder policy() {
        return new PolicyBuilder("statemesh-api-objects-quota")
                .onNamespacedObjects(LABEL, PolicyBuilder.CREATE, PolicyBuilder.UPDATE)
                .let("isZone", "'system:masters' in request.userInfo.groups || " + Cel.IS_COMPONENT)
                .let(
                        "multiplies",
                        "oldObject == null && request.resource.resource in ['pods', 'jobs', 'runs'] && "
                                + Cel.label("namespaceObject", LABEL) + " == " + Cel.string(EXCEEDED_TWICE))
                .let(
                        "finishesDeletion",
                        "oldObject != null && has(oldObject.metadata.deletionTimestamp) && size(object.metadata.?finalizers.orValue([])) == 0")
                .require(
                        "(variables.isZone && !variables.multiplies) || variables.finishesDeletion",
                        "the API objects of project ${request.namespace} exceed its quota apiObjects; delete ConfigMaps, Secrets or workloads, or ask the zone administrator for a larger quota");
    }
}
