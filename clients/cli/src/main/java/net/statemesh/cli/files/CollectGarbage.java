// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.files;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Sizes;
import net.statemesh.cli.store.MetadataService;
import net.statemesh.cli.store.ProjectFileSystems;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code files gc}. */
final class CollectGarbage extends FilesVerb {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the file system.")
    private String name = "";

    @Option(names = "--dry-run", description = "Show what would be deleted, and delete nothing.")
    private boolean dryRun;

    @Option(
            names = "--grace",
            paramLabel = "TIME",
            defaultValue = "1d",
            converter = WaitOptions.Converter.class,
            description = "How long an object must have been unused (default: ${DEFAULT-VALUE}).")
    private Duration grace = Duration.ofDays(1);

    CollectGarbage(Session session) {
        super(session);
    }

    @Override
    int run(ProjectFileSystems fileSystems, Console console) {
        List<String> arguments = new ArrayList<>(List.of("gc", Long.toString(grace.toSeconds())));
        if (dryRun) {
            arguments.add("--dry-run");
        }
        console.progress("listing the objects of " + name);
        JsonNode report = new MetadataService(fileSystems, name).run(arguments);
        print(name, report, facts -> {
            facts.say("in use", Sizes.binary(report.path("liveBytes").asLong()));
            facts.say("waiting", objects(report, "waiting"));
            facts.say(dryRun ? "would delete" : "deleted", objects(report, "deleted"));
        });
        return 0;
    }

    private static String objects(JsonNode report, String kind) {
        return report.path(kind + "Objects").asLong() + " objects, "
                + Sizes.binary(report.path(kind + "Bytes").asLong());
    }
}
