// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.projects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.Callable;
import net.statemesh.api.access.ImageRepository;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.cli.Confirmation;
import net.statemesh.cli.ProjectOption;
import net.statemesh.cli.Session;
import net.statemesh.cli.WaitOptions;
import net.statemesh.cli.build.ZoneRegistry;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.output.Sizes;
import net.statemesh.machine.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code projects prune-images}. */
@Command(mixinStandardHelpOptions = true)
public final class PruneImages implements Callable<Integer> {
    private static final Duration POLL = Duration.ofMillis(500);

    private final Session session;

    @Option(
            names = "--releases",
            description = "Also remove the images of earlier releases, so that a rollback to them fails.")
    private boolean releases;

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    @Mixin
    private final ProjectOption projectOption = new ProjectOption();

    public PruneImages(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() throws InterruptedException {
        String project = projectOption.name(session);
        try (ApiClient api = session.api()) {
            ProjectLookup.require(api, project);
            if (!ShowUsage.hasOwnRegistry(api)) {
                throw new StateMeshException(
                        CliErrors.USAGE,
                        "This zone does not run its own registry.",
                        "remove images with the tools of your registry");
            }
            if (confirmation.given(
                    session, "Remove all unused images of project '" + project + "', including tagged ones?")) {
                String request = request(api, project);
                if (wait.wanted()) {
                    try (ApiClient service = new ZoneRegistry(api).openService()) {
                        await(service, project, request);
                    }
                }
            }
        }
        return 0;
    }

    /** Returns the UID of a new request. It stays, because other control machines may be slower. */
    private String request(ApiClient api, String project) {
        String configMaps = "/api/v1/namespaces/" + project + "/configmaps";
        String path = configMaps + "/" + ImageRepository.PRUNE_REQUEST;
        api.find(path).ifPresent(_ -> api.delete(path));
        ObjectNode request = Json.object().put("apiVersion", "v1").put("kind", "ConfigMap");
        request.putObject("metadata").put("name", ImageRepository.PRUNE_REQUEST);
        request.putObject("data").put(ImageRepository.PRUNE_RELEASES, Boolean.toString(releases));
        return api.create(configMaps, request).at("/metadata/uid").asText();
    }

    private void await(ApiClient service, String project, String request) throws InterruptedException {
        Instant deadline = Instant.now().plus(wait.timeout());
        while (Instant.now().isBefore(deadline)) {
            JsonNode usage = ShowUsage.images(service, project);
            if (usage.path("pruned").asText().equals(request)) {
                session.console()
                        .done("pruned   the images of project " + project + " now use "
                                + Sizes.binary(usage.path("usedBytes").asLong()));
                return;
            }
            Thread.sleep(POLL);
        }
        throw new StateMeshException(
                ProjectErrors.TIMEOUT,
                "The registry has not removed the images after "
                        + wait.timeout().toSeconds() + " s, and keeps trying.",
                "statemesh projects usage");
    }
}
