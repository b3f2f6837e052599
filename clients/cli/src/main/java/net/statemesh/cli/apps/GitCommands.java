// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import static net.statemesh.cli.CommandEntry.leaf;

import net.statemesh.cli.CommandEntry;

/** The verbs of {@code git} and {@code builds}. */
public final class GitCommands {
    private GitCommands() {}

    public static CommandEntry.Group git() {
        return CommandEntry.group(
                "git",
                "Deploy an application on every push.",
                leaf("connect", "Connect a repository, and build it in the zone.", ConnectSource::new),
                leaf("show", "Show the repository, commit and webhook of an application.", ShowSource::new),
                leaf(
                        "confirm",
                        "Resume a connection that was suspended when its author left the project.",
                        ConfirmSource::new),
                leaf(
                        "disconnect",
                        "Remove the connection and its builds. The application stays.",
                        DisconnectSource::new));
    }

    public static CommandEntry.Group builds() {
        return CommandEntry.group(
                "builds",
                "Start and inspect the builds of connected repositories.",
                leaf("list", "List the builds of a project, newest first.", ListBuilds::new),
                leaf("start", "Build and deploy the newest commit.", StartBuild::new),
                leaf("logs", "Print the log of a build.", ShowBuildLog::new),
                leaf("cancel", "Cancel a build.", CancelBuild::new));
    }
}
