// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.users;

import net.statemesh.cli.CommandEntry;

/** The entries of this package in the command menu. */
public final class UserCommands {
    private UserCommands() {}

    public static CommandEntry.Group group() {
        return CommandEntry.group(
                "users",
                "Manage the users of the zone (administrators only).",
                CommandEntry.leaf("add", "Add a user and print the credentials once.", AddUser::new),
                CommandEntry.leaf("list", "List users and the projects that they own.", ListUsers::new),
                CommandEntry.leaf("revoke", "Revoke a user's credentials.", RevokeUser::new),
                CommandEntry.leaf("logins", "List or revoke the logins of browsers and CLIs.", ManageLogins::new),
                CommandEntry.leaf("settings", "Configure sign-in and self-service projects.", ChangeSettings::new));
    }

    public static CommandEntry.Leaf login() {
        return CommandEntry.leaf(
                "login", "Log in through the browser, or with credentials from the administrator.", Login::new);
    }

    public static CommandEntry.Leaf console() {
        return CommandEntry.leaf("console", "Print or open a signed-in link to the web console.", OpenConsole::new);
    }

    public static CommandEntry.Leaf logout() {
        return CommandEntry.leaf("logout", "Delete the credentials that login stored.", Logout::new);
    }
}
