// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;

/** Prints the flags of {@code deploy} grouped by topic. Picocli's argument groups cannot span the mixins that declare them. */
final class DeployHelp {
    private record Topic(String heading, String flags) {
        List<String> names() {
            return List.of(flags.split(" ", -1));
        }
    }

    private static final List<Topic> TOPICS = List.of(
            new Topic("Source", "--image --path --git --file"),
            new Topic(
                    "Build",
                    "--as --dockerfile --target --build-arg --build-command --start-command --base-image --build-image --pages --single-page"
                            + " --builder --build-cpu --build-memory"),
            new Topic("Compose", "--profile --remove-orphans"),
            new Topic(
                    "Environment and secrets", "--env --env-file --unset-env --secret --pull-secret --registry-login"),
            new Topic("Networking", "--port --protocol --rule --remove-guards"),
            new Topic("Resources", "--replicas --cpu --memory"),
            new Topic("Storage", "--volume --database --bucket --scratch --unmount --replace-volumes"),
            new Topic("Release commands and schedules", "--release-command --schedule --time-zone --unschedule"),
            new Topic("Placement", "--zone --region --failover --priority --require --spread --near --apart --gang"),
            new Topic("Rollout", "--dry-run --new --canary --wait --no-wait --timeout"));

    private DeployHelp() {}

    /** Every visible option appears once. Those without a topic come last. */
    static String options(CommandLine.Help help) {
        List<CommandLine.Model.OptionSpec> rest = help.commandSpec().options().stream()
                .filter(option -> !option.hidden())
                .distinct()
                .collect(Collectors.toCollection(ArrayList::new));
        StringBuilder text = new StringBuilder();
        for (Topic topic : TOPICS) {
            List<CommandLine.Model.OptionSpec> options = topic.names().stream()
                    .flatMap(name -> rest.stream()
                            .filter(option -> List.of(option.names()).contains(name)))
                    .distinct()
                    .toList();
            rest.removeAll(options);
            text.append(section(help, topic.heading(), options));
        }
        return text.append(section(help, "General", rest)).toString();
    }

    private static String section(CommandLine.Help help, String heading, List<CommandLine.Model.OptionSpec> options) {
        CommandLine.Help.Layout layout = help.createDefaultLayout();
        options.forEach(option -> layout.addOption(option, help.parameterLabelRenderer()));
        return help.createHeading("%n" + heading + ":%n") + layout;
    }
}
