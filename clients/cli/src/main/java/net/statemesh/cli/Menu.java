// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import static net.statemesh.cli.CommandEntry.group;
import static net.statemesh.cli.CommandEntry.leaf;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.cli.apps.AddRemote;
import net.statemesh.cli.apps.CancelRun;
import net.statemesh.cli.apps.ConnectionsCommand;
import net.statemesh.cli.apps.Copy;
import net.statemesh.cli.apps.Delete;
import net.statemesh.cli.apps.Deploy;
import net.statemesh.cli.apps.Exec;
import net.statemesh.cli.apps.Explain;
import net.statemesh.cli.apps.FollowRun;
import net.statemesh.cli.apps.HistoryCommand;
import net.statemesh.cli.apps.InfoCommand;
import net.statemesh.cli.apps.Install;
import net.statemesh.cli.apps.ListApplications;
import net.statemesh.cli.apps.ListReleases;
import net.statemesh.cli.apps.ListRuns;
import net.statemesh.cli.apps.LogsCommand;
import net.statemesh.cli.apps.Promote;
import net.statemesh.cli.apps.Restart;
import net.statemesh.cli.apps.Rollback;
import net.statemesh.cli.apps.Scale;
import net.statemesh.cli.apps.Start;
import net.statemesh.cli.apps.StartRun;
import net.statemesh.cli.apps.Stop;
import net.statemesh.cli.apps.Terminal;
import net.statemesh.cli.apps.TrafficCommand;
import net.statemesh.cli.apps.UsageCommand;
import net.statemesh.cli.chain.ChainCommands;
import net.statemesh.cli.chain.ListTowers;
import net.statemesh.cli.chain.TowerEarnings;
import net.statemesh.cli.chain.TowerStatus;
import net.statemesh.cli.completion.Completion;
import net.statemesh.cli.domains.DomainCommands;
import net.statemesh.cli.nodes.Cordon;
import net.statemesh.cli.nodes.Drain;
import net.statemesh.cli.nodes.ListNodes;
import net.statemesh.cli.nodes.NodeHistory;
import net.statemesh.cli.nodes.NodeInfo;
import net.statemesh.cli.nodes.Uncordon;
import net.statemesh.cli.projects.CreateProject;
import net.statemesh.cli.projects.DeleteProject;
import net.statemesh.cli.projects.ListProjects;
import net.statemesh.cli.projects.UseProject;
import net.statemesh.cli.tokens.CreateToken;
import net.statemesh.cli.tokens.ListTokens;
import net.statemesh.cli.tokens.RevokeToken;
import net.statemesh.cli.vdf.VdfCommands;
import net.statemesh.cli.volumes.VolumeCommands;

/** Which commands there are. */
final class Menu {
    private static final CommandEntry.Group APPS = group(
            "apps",
            "Deploy applications and look after them.",
            leaf("deploy", "Create an application, or bring the one of that name to what is asked for.", Deploy::new),
            leaf("install", "Run an image of a registry as a new application.", Install::new),
            leaf("remote", "Add a git remote that deploys what is pushed to it.", AddRemote::new),
            leaf("list", "List the applications of a project.", ListApplications::new),
            leaf("info", "Show replicas, nodes, conditions, addresses and events.", InfoCommand::new),
            leaf(
                    "usage",
                    "Show what replicas use of CPU, memory and network, and what they may use.",
                    UsageCommand::new),
            leaf("connections", "Show which connections network policies refused.", ConnectionsCommand::new),
            leaf("traffic", "Show whom routers refused, and by which rule.", TrafficCommand::new),
            leaf("logs", "Print the logs of all replicas, merged by time.", LogsCommand::new),
            leaf("explain", "Say why: why it serves or not, why here, why it restarted or ended.", Explain::new),
            leaf("history", "Say what happened in the last 30 days, why, and who did it.", HistoryCommand::new),
            leaf("scale", "Set how many replicas run, or let the load decide.", Scale::new),
            leaf(
                    "releases",
                    "List what was deployed, what became of it, who did it and what changed.",
                    ListReleases::new),
            leaf("promote", "Give a canary all requests.", Promote::new),
            leaf("rollback", "Go back to an earlier release.", Rollback::new),
            leaf("restart", "Replace every replica by a new one.", Restart::new),
            leaf("stop", "End all replicas; name and address stay.", Stop::new),
            leaf("start", "Run a stopped application again.", Start::new),
            leaf("exec", "Run a command in a replica.", Exec::new),
            leaf("terminal", "Open an interactive shell in a replica.", Terminal::new),
            leaf("copy", "Copy files into a replica or out of it.", Copy::new),
            leaf("delete", "Delete applications with their replicas and addresses.", Delete::new));

    private static final CommandEntry.Group RUNS = group(
            "runs",
            "Commands that ran or run: by hand, by a schedule, or before a release.",
            leaf("list", "List the runs of a project, newest first.", ListRuns::new),
            leaf("logs", "Print the output of a run until it ends, and end as it did.", FollowRun::new),
            leaf("cancel", "End a run.", CancelRun::new));

    private static final CommandEntry.Group PROJECTS = group(
            "projects",
            "Separate applications, with owners and quotas.",
            leaf("list", "List projects; * marks the current one.", ListProjects::new),
            leaf("create", "Create a project, or change the one of that name.", CreateProject::new),
            leaf("use", "Make a project the current one.", UseProject::new),
            leaf("delete", "Delete a project and everything in it.", DeleteProject::new));

    private static final CommandEntry.Group TOKENS = group(
            "tokens",
            "Let a build server deploy one application.",
            leaf("create", "Make a deploy token, and print it once.", CreateToken::new),
            leaf("list", "List the deploy tokens of a project.", ListTokens::new),
            leaf("revoke", "End a deploy token.", RevokeToken::new));

    private static final CommandEntry.Group NODES = group(
            "node",
            "Machines of the zone.",
            leaf("list", "List the nodes of the zone.", ListNodes::new),
            leaf("info", "Show class, capabilities, conditions and what runs there.", NodeInfo::new),
            leaf("history", "Say what happened to a node in the last 30 days, why, and who did it.", NodeHistory::new),
            leaf("status", "Say whether the chain has elected a node, and why not.", TowerStatus::new),
            leaf("earnings", "Show what a node's Time Tower has earned.", TowerEarnings::new),
            leaf("cordon", "Let no new replicas onto a node; those that are there stay.", Cordon::new),
            leaf("uncordon", "Let replicas onto a node again.", Uncordon::new),
            leaf("drain", "Move every replica away from a node, replacements first.", Drain::new));

    private Menu() {}

    /** What this room offers and {@code more} of other rooms, which goes before short forms; groups of the same name become one. */
    static List<CommandEntry> with(List<CommandEntry> more) {
        Map<String, CommandEntry> all = new LinkedHashMap<>();
        for (List<CommandEntry> source : List.of(more, own())) {
            source.forEach(entry -> all.merge(entry.name(), entry, Menu::merged));
        }
        return List.copyOf(all.values());
    }

    private static List<CommandEntry> own() {
        List<CommandEntry> own = new ArrayList<>(List.of(
                APPS,
                leaf(
                        "run",
                        "Run a command once, in an image or as an application, and show its output.",
                        StartRun::new),
                RUNS,
                VolumeCommands.group(),
                DomainCommands.group(),
                PROJECTS,
                TOKENS,
                NODES,
                leaf("towers", "List the Time Towers of the zone, and who is elected.", ListTowers::new),
                ChainCommands.group(),
                VdfCommands.group(),
                leaf("completion", "Print a completion script for bash, zsh or fish.", Completion::new)));
        for (CommandEntry verb : APPS.verbs()) {
            if (verb instanceof CommandEntry.Leaf leaf) {
                own.add(leaf.asShortForm()); // every verb of apps works without the noun
            }
        }
        return own;
    }

    private static CommandEntry merged(CommandEntry first, CommandEntry second) {
        if (first instanceof CommandEntry.Group one && second instanceof CommandEntry.Group other) {
            List<CommandEntry> verbs = new ArrayList<>(other.verbs());
            verbs.addAll(one.verbs());
            return new CommandEntry.Group(other.name(), other.summary(), verbs);
        }
        return first;
    }
}
