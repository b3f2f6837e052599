// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.projects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.concurrent.Callable;
import net.statemesh.api.billing.Pause;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.application.Projects;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.output.Documents;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.machine.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code projects resume}. */
@Command(mixinStandardHelpOptions = true)
public final class ResumeProject implements Callable<Integer> {
    private final Session session;

    @Parameters(paramLabel = "NAME", description = "Full name of the project.")
    private String name = "";

    @Mixin
    private final OutputOption output = new OutputOption();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    public ResumeProject(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        ObjectNode patch = Json.object();
        patch.putObject("spec").putNull("suspension");
        try (ApiClient api = session.api()) {
            JsonNode before = api.find(ApiPaths.project(name)).orElseThrow(() -> Projects.unknown(api, name));
            JsonNode written = api.mergePatch(ApiPaths.project(name), patch);
            if (wait.wanted()) {
                new ProjectWait(api).resumed(name, wait.timeout());
            }
            session.console()
                    .done(
                            ListProjects.isSuspended(before)
                                    ? "resumed  project " + name
                                    : "project " + name + " is not suspended");
            Pause.ofBilling().stream()
                    .filter(pause -> api.find(ProjectWait.quotas(name) + "/" + pause.quota())
                            .isPresent())
                    .forEach(pause -> session.console().progress("  ! Nothing starts yet: " + pause.message()));
            if (output.format().isDocument()) {
                session.console().result(Documents.text(ListProjects.document(written), output.format()));
            }
        }
        return 0;
    }
}
