// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.project;

import io.fabric8.kubernetes.api.model.rbac.RoleBinding;
import io.fabric8.kubernetes.api.model.rbac.Subject;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BinaryOperator;
import net.statemesh.api.Hostnames;
import net.statemesh.api.access.ProjectRole;
import net.statemesh.api.access.UserNames;
import net.statemesh.api.project.Project;

/** Decides who may read a Project, and with which role. Pure. */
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
                .map(ProjectReaders::userOf)
                .filter(Hostnames::isDnsLabel)
                .distinct()
                .sorted()
                .limit(ProjectRole.MAX_MEMBERS)
                .toList();
    }

    /** Returns the strongest role of the primary owner and of each member. */
    public static Map<String, ProjectRole> roles(Project project, Collection<RoleBinding> memberBindings) {
        Map<String, ProjectRole> roles = new HashMap<>();
        for (RoleBinding binding : memberBindings) {
            ProjectRole.ofClusterRole(binding.getRoleRef().getName())
                    .ifPresent(role -> roles.merge(
                            userOf(binding), role, BinaryOperator.minBy(Comparator.<ProjectRole>naturalOrder())));
        }
        if (project.getSpec() != null && project.getSpec().owner() != null) {
            roles.put(UserNames.canonical(project.getSpec().owner()), ProjectRole.OWNER);
        }
        return roles;
    }

    private static String userOf(RoleBinding binding) {
        return binding.getMetadata().getLabels().getOrDefault(ProjectRole.MEMBER_LABEL, "");
    }

    static Subject account(String user) {
        return new Subject(null, "ServiceAccount", user, UserNames.NAMESPACE);
    }
}
