// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import java.util.List;
import net.statemesh.api.source.BuildStatus;
import net.statemesh.cli.ProjectVerb;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.Builds;
import net.statemesh.cli.application.Words;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Ages;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.source.PlanText;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Parameters;

/** {@code builds list}. */
final class ListBuilds extends ProjectVerb {
    private static final int SHORT_COMMIT = 7;

    @Parameters(arity = "0..1", paramLabel = "NAME", description = "List only the builds of this application.")
    private @Nullable String name;

    ListBuilds(Session session) {
        super(session);
    }

    @Override
    protected int runIn(ApiClient api, String project) {
        Instant now = Instant.now();
        List<Column<JsonNode>> columns = List.of(
                Column.of("NAME", Builds::name),
                Column.of("PHASE", build -> Words.of(Builds.status(build).phase())),
                Column.of("TRIGGER", build -> Words.of(Builds.spec(build).trigger())),
                Column.of("COMMIT", build -> shortCommit(fetchedOrAnnounced(build, "commit", "commit"))),
                Column.of("AGE", build -> Ages.ofObject(build, now)),
                Column.of("MESSAGE", ListBuilds::message),
                Column.wide(
                        "REASON",
                        build -> PlanText.printable(Builds.status(build).message())));
        new Listing<>(columns, Builds::name, build -> build)
                .print(
                        new Builds(api, project).of(name),
                        output.format(),
                        session.console(),
                        "No builds. Next: statemesh git connect NAME URL");
        return 0;
    }

    private static String message(JsonNode build) {
        BuildStatus status = Builds.status(build);
        return status.phase() == BuildStatus.Phase.FAILED
                ? PlanText.printable(status.message())
                : fetchedOrAnnounced(build, "commitMessage", "message");
    }

    static String shortCommit(String commit) {
        return commit.isEmpty()
                ? "-"
                : PlanText.printable(commit.substring(0, Math.min(commit.length(), SHORT_COMMIT)));
    }

    private static String fetchedOrAnnounced(JsonNode build, String fetched, String announced) {
        return PlanText.printable(build.path("status")
                .path(fetched)
                .asText(build.path("spec").path(announced).asText()));
    }
}
