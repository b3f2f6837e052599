// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The top-level help: commands grouped by topic, followed by examples. A command without a topic is listed under "Other". */
final class RootHelp {
    private record Topic(String title, List<String> commands) {}

    private static final int INDENT = 2;
    private static final int NAME_WIDTH = 18;

    private static final List<Topic> TOPICS = List.of(
            new Topic(
                    "Applications",
                    List.of(
                            "apps",
                            "logs",
                            "run",
                            "runs",
                            "git",
                            "builds",
                            "templates",
                            "vms",
                            "databases",
                            "volumes",
                            "buckets",
                            "files",
                            "deleted",
                            "domains")),
            new Topic(
                    "Projects and access",
                    List.of("login", "logout", "console", "projects", "members", "audit", "users", "tokens")),
            new Topic("Billing", List.of("bill", "prices", "wallet", "settlement", "bridge")),
            new Topic("Local zone", List.of("up", "down", "trust", "dev")),
            new Topic("Health", List.of("status", "doctor", "support-bundle")),
            new Topic("Nodes and zones", List.of("node", "zone", "zones", "regions", "peers", "abuse")),
            new Topic("Chain", List.of("chain", "towers", "vdf")));

    private static final String[] FOOTER = {
        "",
        "Subcommands of apps also work on their own: 'deploy' is short for 'apps deploy'.",
        "",
        "Examples:",
        "  sudo statemesh up --detach                           # start a zone on this machine",
        "  statemesh deploy .                                   # build and deploy the current folder",
        "  statemesh deploy web --image nginx:1.27 --port 80    # deploy an image",
        "  statemesh deploy -f compose.yaml                     # deploy a compose file",
        "  statemesh logs web --follow                          # stream the logs of all replicas",
        "  statemesh explain web                                # find out why it is not serving",
        "",
        "Add --help to any command to see its options."
    };

    private RootHelp() {}

    static void install(UsageMessageSpec usage) {
        usage.commandListHeading("").footer(FOOTER);
        usage.sectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, RootHelp::commandsByTopic);
    }

    private static String commandsByTopic(Help help) {
        Map<String, Help> remaining = new LinkedHashMap<>(help.subcommands());
        StringBuilder text = new StringBuilder();
        for (Topic topic : TOPICS) {
            Map<String, Help> commands = new LinkedHashMap<>();
            topic.commands().stream()
                    .filter(remaining::containsKey)
                    .forEach(name -> commands.put(name, remaining.remove(name)));
            text.append(section(help, topic.title(), commands));
        }
        return text.append(section(help, "Other", remaining)).toString();
    }

    private static String section(Help help, String title, Map<String, Help> commands) {
        if (commands.isEmpty()) {
            return "";
        }
        // one width for all topics, so that the summaries line up
        int width = help.commandSpec().usageMessage().width();
        TextTable table = TextTable.forColumns(
                help.colorScheme(),
                new Column(NAME_WIDTH, INDENT, Column.Overflow.SPAN),
                new Column(width - NAME_WIDTH, 0, Column.Overflow.WRAP));
        commands.forEach((name, command) -> table.addRowValues(
                help.colorScheme().commandText(name),
                help.colorScheme().text(command.commandSpec().usageMessage().description()[0])));
        return "\n" + title + ":\n" + table;
    }
}
