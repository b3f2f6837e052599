// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.stream.Stream;
import net.statemesh.api.source.BuildStatus;
import net.statemesh.cli.ProjectVerb;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.Builds;
import net.statemesh.cli.application.Words;
import net.statemesh.cli.build.BuildFollower;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Format;
import net.statemesh.cli.source.PlanText;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code builds logs}. */
final class ShowBuildLog extends ProjectVerb {
    @Parameters(paramLabel = "BUILD", description = "Name of a build, or of an application for its newest build.")
    private String name = "";

    @Option(
            names = {"-f", "--follow"},
            description = "Wait for the end of the build, and fail unless it succeeds.")
    private boolean follow;

    ShowBuildLog(Session session) {
        super(session);
    }

    @Override
    protected int runIn(ApiClient api, String project) {
        Builds builds = new Builds(api, project);
        JsonNode found = builds.require(name);
        Console console = session.console();
        boolean isText = output.format() == Format.TABLE || output.format() == Format.WIDE;
        BuildFollower follower = new BuildFollower(isText ? new Lines(console) : DeployListener.SILENT);
        JsonNode build = follow ? follower.follow(builds, Builds.name(found)) : found;
        if (!output.print(console, Builds.name(build), () -> build)) {
            BuildStatus status = Builds.status(build);
            follower.show(status);
            console.result(PlanText.printable(Words.of(status.phase()) + "  " + status.message())
                    .strip());
            Stream.concat(status.details().stream(), status.advice().stream().map(line -> "→ " + line))
                    .forEach(line -> console.result("  " + PlanText.printable(line)));
        }
        return 0;
    }

    private record Lines(Console console) implements DeployListener {
        @Override
        public void progress(String line) {
            console.result(line);
        }

        @Override
        public void done(String line) {
            console.result(BuildStatus.DONE_PREFIX + line);
        }
    }
}
