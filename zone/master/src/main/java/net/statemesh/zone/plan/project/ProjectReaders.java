// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.project;

import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import java.util.Collection;
import java.util.List;
import net.statemesh.api.Hostnames;
import net.statemesh.api.access.ProjectRole;
import net.statemesh.api.access.UserNames;

/** Decides who may read a Project besides its primary owner. Pure. */
public final class ProjectReaders {
    private ProjectReaders() {}

    /**
     * Owners write these bindings, so only a valid user name in the label counts, and only up to the limit. Subjects
     * could name any group.
     */
    public static List<String> members(Collection<RoleBinding> memberBindings) {
        return memberBindings.stream()
                .filter(binding -> ProjectRole.ofClusterRole(
                                binding.getRoleRef().getName())
                        .isPresent())
                .map(binding -> binding.getMetadata().getLabels().getOrDefault(ProjectRole.MEMBER_LABEL, ""))
                .filter(Hostnames::isDnsLabel)
                .distinct()
                .sorted()
                .limit(ProjectRole.MAX_MEMBERS)
                .toList();
    }

    static Subject account(String user) {
        return new Subject(null, "ServiceAccount", user, UserNames.NAMESPACE);
    }
}
