// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import java.util.ServiceLoader;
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
import net.statemesh.cli.prices.PriceCommands;
import net.statemesh.cli.projects.CreateProject;
import net.statemesh.cli.projects.DeleteProject;
import net.statemesh.cli.projects.ListProjects;
import net.statemesh.cli.projects.UseProject;
import net.statemesh.cli.regions.RegionCommands;
import net.statemesh.cli.tokens.CreateToken;
import net.statemesh.cli.tokens.ListTokens;
import net.statemesh.cli.tokens.RevokeToken;
import net.statemesh.cli.users.UserCommands;
import net.statemesh.cli.vdf.VdfCommands;
import net.statemesh.cli.vms.VmCommands;
import net.statemesh.cli.volumes.VolumeCommands;

/** Merges the commands of the catalog with those of the launcher. */
final class Menu {
    private Menu() {}

    /** This module's commands and {@code more} from other modules, which take precedence over short forms. Groups of the same name are merged. */
    static List<CommandEntry> with(List<CommandEntry> more) {
        Map<String, CommandEntry> all = new LinkedHashMap<>();
        for (List<CommandEntry> source : List.of(more, own())) {
            source.forEach(entry -> all.merge(entry.name(), entry, Menu::merged));
        }
        return List.copyOf(all.values());
    }

private static List<CommandEntry> own() { return ServiceLoader.load(CommandCatalog.class, Menu.class.getClassLoader()).findFirst().orElseThrow().commands(); }

    private static CommandEntry merged(CommandEntry first, CommandEntry second) {
        if (first instanceof CommandEntry.Group one && second instanceof CommandEntry.Group other) {
            List<CommandEntry> verbs = new ArrayList<>(other.verbs());
                        verbs.addAll(one.verbs());
            return new CommandEntry.Group(other.name(), other.summary(), verbs);
        }
        return first;
    }
}
