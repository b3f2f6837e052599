// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.members;

import net.statemesh.cli.CommandEntry;

/** The entries of this package in the command menu. */
public final class MemberCommands {
    private MemberCommands() {}

    public static CommandEntry.Group group() {
        return CommandEntry.group(
                "members",
                "Manage who can work in a project.",
                CommandEntry.leaf("list", "List the members of a project and their roles.", ListMembers::new),
                CommandEntry.leaf("add", "Add a member, or change a member's role.", AddMember::new),
                CommandEntry.leaf("remove", "Remove a member.", RemoveMember::new),
                CommandEntry.leaf("leave", "Give up your own membership of a project.", LeaveProject::new));
    }

    public static CommandEntry.Leaf audit() {
        return CommandEntry.leaf("audit", "Show who changed what in a project.", ShowAudit::new);
    }
}
