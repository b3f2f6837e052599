// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import java.nio.file.Files;
import java.nio.file.Path;
import net.statemesh.cli.ZoneContext.Setting;
import net.statemesh.cli.client.DeployToken;
import net.statemesh.cli.output.Table;
import picocli.CommandLine.ParseResult;

/** Implements {@code --show-config}, which prints every setting with its value and source. */
final class ShowConfig {
    private ShowConfig() {}

    static int print(Session session, ParseResult parsed) {
        ZoneContext context = session.context();
        Table table = new Table("SETTING", "VALUE", "FROM");
        Setting data = context.data().orElse(new Setting("-", "not set; statemesh up creates a zone"));
        table.row("data", data.value(), data.source());
        if (context.login().isPresent()) {
            table.row(
                    "kubeconfig",
                    context.credentialsFolder().resolve("kubeconfig").toString(),
                    "statemesh login");
        } else if (context.data().isPresent()) {
            Path kubeconfig = context.zoneFolder().resolve("kubeconfig");
            table.row(
                    "kubeconfig",
                    kubeconfig.toString(),
                    Files.exists(kubeconfig) ? "data" : "data; the file is missing");
        }
        context.token()
                .ifPresent(token -> table.row("token", token.name() + " at " + token.server(), DeployToken.VARIABLE));
        String flag = projectFlag(parsed);
        Setting project = flag.isEmpty() ? context.project() : new Setting(flag, "--project");
        table.row("project", project.value(), project.source());
        table.lines(Integer.MAX_VALUE).forEach(session.console()::result);
        return 0;
    }

    private static String projectFlag(ParseResult parsed) {
        ParseResult leaf = parsed;
        while (leaf.hasSubcommand()) {
            leaf = leaf.subcommand();
        }
        return leaf.matchedOptionValue("--project", "");
    }
}
