// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.files;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Sizes;
import net.statemesh.cli.store.MetadataService;
import net.statemesh.cli.store.ProjectFileSystems;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code files fsck}. It exits with 1 if it finds any problem, even one that it repairs. */
final class CheckFileSystem extends FilesVerb {
    @Parameters(index = "0", paramLabel = "NAME", description = "Name of the file system.")
    private String name = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "PATH", description = "Folder to check (default: all files).")
    private String path = "/";

    @Option(names = "--read-data", description = "Also download and authenticate the data.")
    private boolean readData;

    @Option(names = "--repair", description = "Correct wrong counters. No file is changed or deleted.")
    private boolean repair;

    CheckFileSystem(Session session) {
        super(session);
    }

    @Override
    int run(ProjectFileSystems fileSystems, Console console) {
        List<String> arguments = new ArrayList<>(List.of("fsck", path.startsWith("/") ? path : "/" + path));
        if (readData) {
            arguments.add("--read-data");
        }
        if (repair) {
            arguments.add("--repair");
        }
        console.progress("checking " + name);
        JsonNode report = new MetadataService(fileSystems, name).run(arguments);
        long problems = report.path("problemCount").asLong();
        print(name, report, facts -> {
            facts.say(
                    "checked",
                    report.path("files").asLong() + " files in "
                            + report.path("directories").asLong() + " folders, "
                            + Sizes.binary(report.path("bytes").asLong()));
            facts.say("problems", Long.toString(problems));
            // The path is quoted, because a file name can contain control characters.
            report.path("problems")
                    .forEach(problem -> facts.say(
                            "problem",
                            problem.path("path") + ": "
                                    + problem.path("description").asText()));
            if (repair) {
                facts.say("repaired", report.path("repaired").asText());
            }
        });
        return problems == 0 ? 0 : 1;
    }
}
