// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.JsonNode;
import net.statemesh.cli.ProjectVerb;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.Sources;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.machine.Json;
import picocli.CommandLine.Parameters;

/** {@code git confirm}. */
final class ConfirmSource extends ProjectVerb {
    @Parameters(index = "0", paramLabel = "NAME", description = "Application name.")
    private String name = "";

    ConfirmSource(Session session) {
        super(session);
    }

    @Override
    protected int runIn(ApiClient api, String project) {
        Sources sources = new Sources(api, project);
        ShowSource.print(sources, resume(sources, sources.require(name)), false, output, session.console());
        session.console().progress("To deploy the newest commit, run: statemesh builds start " + name);
        return 0;
    }

    /** Ends a suspension, which makes the caller the Source's author. */
    static JsonNode resume(Sources sources, JsonNode source) {
        return Sources.spec(source).refusesBuilds()
                ? sources.api()
                        .mergePatch(
                                Sources.path(
                                        sources.project(),
                                        source.at("/metadata/name").asText()),
                                Json.object().set("spec", Json.object().putNull("suspended")))
                : source;
    }
}
