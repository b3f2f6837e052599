// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.access;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;

/**
 * What a member may do in a project. A member is a RoleBinding to the role's ClusterRole, with the label
 * {@link #MEMBER_LABEL}. Viewers read, except Secrets and images. Developers also deploy. Owners also manage members,
 * deploy tokens and billing.
 */
public enum ProjectRole {
    OWNER,
    DEVELOPER,
    VIEWER;

    /**
     * The label of a member's RoleBinding. Its value is the member's user name. Owners can write any value, so the
     * master validates it.
     */
    public static final String MEMBER_LABEL = ApiGroup.GROUP + "/member";

    /** The number of members that a project can have in addition to the user in its {@code spec.owner}. */
    public static final int MAX_MEMBERS = 100;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    public String clusterRole() {
        return "statemesh-project-" + word();
    }

    public static Optional<ProjectRole> ofWord(String word) {
        return Stream.of(values()).filter(role -> role.word().equals(word)).findFirst();
    }

    public static Optional<ProjectRole> ofClusterRole(String name) {
        return Stream.of(values())
                .filter(role -> role.clusterRole().equals(name))
                .findFirst();
    }
}
