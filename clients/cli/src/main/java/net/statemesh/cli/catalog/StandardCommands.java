// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.catalog;

import static net.statemesh.cli.CommandEntry.group;
import static net.statemesh.cli.CommandEntry.leaf;

import java.util.ArrayList;
import java.util.List;
import net.statemesh.cli.CommandCatalog;
import net.statemesh.cli.CommandEntry;
import net.statemesh.cli.apps.AddRemote;
import net.statemesh.cli.apps.CancelRun;
import net.statemesh.cli.apps.ConnectionsCommand;
import net.statemesh.cli.apps.Copy;
import net.statemesh.cli.apps.Delete;
import net.statemesh.cli.apps.Deploy;
import net.statemesh.cli.apps.Exec;
import net.statemesh.cli.apps.Explain;
import net.statemesh.cli.apps.FollowRun;
import net.statemesh.cli.apps.GitCommands;
import net.statemesh.cli.apps.HistoryCommand;
import net.statemesh.cli.apps.InfoCommand;
import net.statemesh.cli.apps.Install;
import net.statemesh.cli.apps.ListApplications;
import net.statemesh.cli.apps.ListReleases;
import net.statemesh.cli.apps.ListRuns;
import net.statemesh.cli.apps.LogsCommand;
import net.statemesh.cli.apps.MetricsCommand;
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
import net.statemesh.cli.bill.BillCommands;
import net.statemesh.cli.bridge.BridgeCommands;
import net.statemesh.cli.buckets.BucketCommands;
import net.statemesh.cli.chain.ChainCommands;
import net.statemesh.cli.chain.ListTowers;
import net.statemesh.cli.chain.TowerStatus;
import net.statemesh.cli.completion.Completion;
import net.statemesh.cli.databases.DatabaseCommands;
import net.statemesh.cli.domains.DomainCommands;
import net.statemesh.cli.files.FilesCommands;
import net.statemesh.cli.members.MemberCommands;
import net.statemesh.cli.nodes.Cordon;
import net.statemesh.cli.nodes.Drain;
import net.statemesh.cli.nodes.ListNodes;
import net.statemesh.cli.nodes.NodeHistory;
import net.statemesh.cli.nodes.NodeInfo;
import net.statemesh.cli.nodes.ShowReputation;
import net.statemesh.cli.nodes.Uncordon;
import net.statemesh.cli.prices.PriceCommands;
import net.statemesh.cli.projects.CreateProject;
import net.statemesh.cli.projects.DefaultQuota;
import net.statemesh.cli.projects.DeleteProject;
import net.statemesh.cli.projects.ListProjects;
import net.statemesh.cli.projects.PruneImages;
import net.statemesh.cli.projects.ResumeProject;
import net.statemesh.cli.projects.ShowUsage;
import net.statemesh.cli.projects.SuspendProject;
import net.statemesh.cli.projects.TrustProject;
import net.statemesh.cli.projects.UseProject;
import net.statemesh.cli.regions.RegionCommands;
import net.statemesh.cli.status.ShowStatus;
import net.statemesh.cli.stores.DeletedCommands;
import net.statemesh.cli.templates.TemplateCommands;
import net.statemesh.cli.tokens.CreateToken;
import net.statemesh.cli.tokens.ListTokens;
import net.statemesh.cli.tokens.RevokeToken;
import net.statemesh.cli.users.UserCommands;
import net.statemesh.cli.vdf.VdfCommands;
import net.statemesh.cli.vms.VmCommands;
import net.statemesh.cli.volumes.VolumeCommands;
import net.statemesh.cli.wallet.WalletCommands;

/** The commands of the CLI. {@code RootHelp} sorts the top-level ones into topics. */
public final class StandardCommands implements CommandCatalog {
    private static final CommandEntry.Group APPS = group(
            "apps",
            "Deploy and manage applications.",
            leaf("deploy", "Create or update an application.", Deploy::new),
            leaf("install", "Create an application from a registry image.", Install::new),
            leaf("remote", "Add a git remote that deploys on push.", AddRemote::new),
            leaf("list", "List the applications in a project.", ListApplications::new),
            leaf("info", "Show replicas, nodes, conditions, addresses and events.", InfoCommand::new),
            leaf("usage", "Show the CPU, memory and network usage of replicas, and their limits.", UsageCommand::new),
            leaf("metrics", "Draw the history of CPU, memory, requests and errors.", MetricsCommand::new),
            leaf("connections", "List connections that network policies denied.", ConnectionsCommand::new),
            leaf("traffic", "List requests that the router rejected, by client and rule.", TrafficCommand::new),
            leaf("logs", "Print the logs of all replicas, merged by time.", LogsCommand::new),
            leaf("explain", "Explain the status, placement and restarts of an application.", Explain::new),
            leaf("history", "Show the events of the last 30 days, with reason and actor.", HistoryCommand::new),
            leaf("scale", "Set how many replicas run, or configure autoscaling.", Scale::new),
            leaf("releases", "List releases with their author, changes and outcome.", ListReleases::new),
            leaf("promote", "Send all traffic to the canary release.", Promote::new),
            leaf("rollback", "Roll back to an earlier release.", Rollback::new),
            leaf("restart", "Replace all replicas with new ones.", Restart::new),
            leaf("stop", "Stop all replicas. The application keeps its name and URL.", Stop::new),
            leaf("start", "Start a stopped application.", Start::new),
            leaf("exec", "Run a command in a replica.", Exec::new),
            leaf("terminal", "Open an interactive shell in a replica.", Terminal::new),
            leaf("copy", "Copy files to or from a replica.", Copy::new),
            leaf("delete", "Delete applications with their replicas and addresses.", Delete::new));

    private static final CommandEntry.Group RUNS = group(
            "runs",
            "Inspect one-off, scheduled and release commands.",
            leaf("list", "List the runs in a project, newest first.", ListRuns::new),
            leaf("logs", "Follow the output of a run and exit with its exit code.", FollowRun::new),
            leaf("cancel", "Cancel a run.", CancelRun::new));

    private static final CommandEntry.Group PROJECTS = group(
            "projects",
            "Manage projects: isolated namespaces with an owner and a quota.",
            leaf("list", "List projects; * marks the current one.", ListProjects::new),
            leaf("create", "Create or update a project.", CreateProject::new),
            leaf("use", "Make a project the current one.", UseProject::new),
            leaf("usage", "Show the current project's disk quotas and usage.", ShowUsage::new),
            leaf("prune-images", "Remove the current project's unused images.", PruneImages::new),
            leaf("default-quota", "Show or change the quota of new projects.", DefaultQuota::new),
            leaf("suspend", "Stop a project's workloads, routes and buckets.", SuspendProject::new),
            leaf("resume", "Lift the suspension of a project.", ResumeProject::new),
            leaf("trust", "Choose the lowest trust tier of a project's nodes.", TrustProject::new),
            leaf("delete", "Delete a project and everything in it.", DeleteProject::new));

    private static final CommandEntry.Group TOKENS = group(
            "tokens",
            "Manage deploy tokens for CI systems.",
            leaf("create", "Create a deploy token and print it once.", CreateToken::new),
            leaf("list", "List the deploy tokens of a project.", ListTokens::new),
            leaf("revoke", "Revoke a deploy token.", RevokeToken::new));

    private static final CommandEntry.Group NODES = group(
            "node",
            "Inspect, drain, join and remove nodes.",
            leaf("list", "List the nodes of the zone.", ListNodes::new),
            leaf("info", "Show the class, capabilities, conditions and replicas of a node.", NodeInfo::new),
            leaf("history", "Show the events of a node from the last 30 days.", NodeHistory::new),
            leaf("status", "Show whether the chain has elected a node, and if not, why.", TowerStatus::new),
            leaf("reputation", "Show the trust tier, proven capacity and availability of nodes.", ShowReputation::new),
            WalletCommands.nodeEarnings(),
            leaf("cordon", "Mark a node unschedulable. Running replicas stay.", Cordon::new),
            leaf("uncordon", "Mark a node schedulable again.", Uncordon::new),
            leaf("drain", "Move all replicas off a node. Replacements start first.", Drain::new));

    @Override
    public List<CommandEntry> commands() {
        List<CommandEntry> own = new ArrayList<>(List.of(
                APPS,
                leaf("run", "Run a one-off command in an image or in an application's environment.", StartRun::new),
                RUNS,
                TemplateCommands.group(),
                GitCommands.git(),
                GitCommands.builds(),
                VmCommands.group(),
                BucketCommands.group(),
                DeletedCommands.group(),
                DatabaseCommands.group(),
                VolumeCommands.group(),
                FilesCommands.group(),
                DomainCommands.group(),
                BillCommands.group(),
                PriceCommands.group(),
                WalletCommands.wallet(),
                WalletCommands.settlement(),
                BridgeCommands.group(),
                leaf("status", "Check whether the zone works.", ShowStatus::new),
                PROJECTS,
                TOKENS,
                UserCommands.group(),
                UserCommands.login(),
                UserCommands.logout(),
                UserCommands.console(),
                MemberCommands.group(),
                MemberCommands.audit(),
                NODES,
                RegionCommands.zones(),
                RegionCommands.regions(),
                RegionCommands.peers(),
                leaf("towers", "List the Time Towers of the zone and their election status.", ListTowers::new),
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
}
