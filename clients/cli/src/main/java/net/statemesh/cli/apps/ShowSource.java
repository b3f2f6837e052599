// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.function.BiConsumer;
import net.statemesh.api.source.SourceNames;
import net.statemesh.api.source.SourceSpec;
import net.statemesh.cli.ProjectVerb;
import net.statemesh.cli.Session;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.ImageSource;
import net.statemesh.cli.application.Sources;
import net.statemesh.cli.application.Words;
import net.statemesh.cli.application.ZoneLookup;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Console;
import net.statemesh.cli.output.Facts;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.cli.source.PlanText;
import net.statemesh.machine.Json;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code git show}. */
final class ShowSource extends ProjectVerb {
    @Parameters(index = "0", paramLabel = "NAME", description = "Application name.")
    private String name = "";

    @Option(names = "--show-secret", description = "Also print the secret of the webhook.")
    private boolean showSecret;

    ShowSource(Session session) {
        super(session);
    }

    @Override
    protected int runIn(ApiClient api, String project) {
        Sources sources = new Sources(api, project);
        print(sources, sources.require(name), showSecret, output, session.console());
        return 0;
    }

    static void print(Sources sources, JsonNode source, boolean withSecret, OutputOption output, Console console) {
        String name = source.at("/metadata/name").asText();
        SourceSpec spec = Sources.spec(source);
        ObjectNode document = Json.object()
                .put("name", name)
                .put("repository", spec.repository())
                .put("branch", spec.branch())
                .put("folder", spec.folder())
                .put("trigger", Words.of(spec.trigger()))
                .put("suspended", spec.refusesBuilds())
                .put("credentialsSecret", spec.credentialsSecret())
                .put("variablesSecret", spec.variablesSecret())
                .put(
                        "commit",
                        new Applications(sources.api(), sources.project())
                                .byName(name)
                                .flatMap(ImageSource::of)
                                .map(ImageSource::commit)
                                .orElse(""));
        if (spec.trigger() == SourceSpec.Trigger.POLL) {
            document.put("pollError", Sources.status(source).pollError());
        }
        if (spec.trigger() == SourceSpec.Trigger.WEBHOOK) {
            document.put(
                    "webhookUrl", SourceNames.webhookUrl(ZoneLookup.settings(sources.api()), sources.project(), name));
            if (withSecret) {
                document.put(
                        "webhookSecret", sources.secret(spec.webhookSecret()).get(SourceNames.WEBHOOK_KEY));
            }
        }
        if (output.print(console, name, () -> document)) {
            return;
        }
        BiConsumer<String, String> say = (label, field) -> {
            String value = document.path(field).asText("");
            if (!value.isEmpty()) {
                new Facts(console).say(label, PlanText.printable(value));
            }
        };
        say.accept("Repository", "repository");
        say.accept("Branch", "branch");
        say.accept("Folder", "folder");
        say.accept("Commit", "commit");
        say.accept("Token in", "credentialsSecret");
        say.accept("Variables in", "variablesSecret");
        say.accept("Trigger", "trigger");
        say.accept("Poll error", "pollError");
        say.accept("Webhook", "webhookUrl");
        say.accept("Secret", "webhookSecret");
        if (spec.refusesBuilds()) {
            new Facts(console).say("Suspended", "until you run: statemesh git confirm " + name);
        }
        if (document.has("webhookSecret")) {
            console.progress("Add a webhook for pushes with this URL and secret in the settings of the repository.");
        }
    }
}
