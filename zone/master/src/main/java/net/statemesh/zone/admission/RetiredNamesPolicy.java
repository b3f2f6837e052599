// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.admission;

import java.util.List;
import net.statemesh.api.SystemNames;
import net.statemesh.api.project.DeletedProjects;

/** Denies the deletion of {@link DeletedProjects}, even to administrators, because it would free every retired name. */
final class RetiredNamesPolicy {
    private RetiredNamesPolicy() {}

    /** The name comes from the object, because a request that deletes a collection has none. */
    static PolicyBuilder policy() {
        return new PolicyBuilder("statemesh-retired-names")
                .on("", List.of("configmaps"), PolicyBuilder.DELETE)
                .when("system", "request.namespace == " + Cel.string(SystemNames.NAMESPACE))
                .require(
                        "oldObject == null || oldObject.metadata.name != " + Cel.string(DeletedProjects.CONFIG_MAP),
                        "the ConfigMap ${oldObject.metadata.name} reserves the names of deleted projects, and cannot be deleted; to give one name to another owner, run: statemesh projects create NAME --reuse-name");
    }
}
