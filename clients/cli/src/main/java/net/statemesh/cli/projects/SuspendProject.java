// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.projects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.application.Projects;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.machine.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code projects suspend}. */
@Command(mixinStandardHelpOptions = true)
public final class SuspendProject implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "NAME", description = "Full name of the project.")
    private String name = "";

    @Option(
            names = "--reason",
            required = true,
            paramLabel = "TEXT",
            description = "Explanation that the project's members see, at most 500 characters.")
    private String reason = "";

    @Mixin
    private final OutputOption output = new OutputOption();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    public SuspendProject(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        ObjectNode patch = Json.object();
        ObjectNode suspension = patch.withObject("/spec/suspension")
                .put("reason", reason.replaceAll("\\p{Cc}+", " ").strip());
        CreateProject.requireValid(patch, List.of(), "suspend");
        try (ApiClient api = session.api()) {
            JsonNode before = api.find(ApiPaths.project(name)).orElseThrow(() -> Projects.unknown(api, name));
            if (before.at("/spec/suspension/since").isMissingNode()) {
                suspension.put(
                        "since", Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
            }
            JsonNode written = api.mergePatch(ApiPaths.project(name), patch);
            if (!ListProjects.isSuspended(written)) {
                throw new StateMeshException(
                        ClientErrors.NOT_INSTALLED,
                        "The zone runs an earlier version of StateMesh, which cannot suspend projects.",
                        "upgrade the zone");
            }
            if (wait.wanted()) {
                new ProjectWait(api).suspended(name, wait.timeout());
            }
            session.console().done("suspended  project " + name);
            if (output.format().isDocument()) {
                session.console().result(Documents.text(ListProjects.document(written), output.format()));
            }
        }
        return 0;
    }
}
