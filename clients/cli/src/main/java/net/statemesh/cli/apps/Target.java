// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.apps;

import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.Logs;
import net.statemesh.cli.client.ClientErrors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Mixin that selects a replica and container. */
final class Target {
    @Option(
            names = "--replica",
            paramLabel = "REPLICA",
            description = "Replica whose name starts or ends with this (default: the first running one).")
    @Nullable
    String replica;

    @Option(
            names = {"-c", "--container"},
            paramLabel = "CONTAINER",
            description = "Container name (default: the first container).")
    @Nullable
    String container;

    /** Returns the first running container that matches, or throws. */
    Logs.Source choose(Applications applications, ApplicationView application) {
        Logs logs = new Logs(applications.api(), applications.project());
        List<Logs.Source> all = logs.sources(application.name());
        return all.stream()
                .filter(Logs.Source::running)
                .filter(source -> replica == null
                        || source.pod().startsWith(replica)
                        || source.pod().endsWith(replica))
                .filter(source -> container == null || source.container().equals(container))
                .findFirst()
                .orElseThrow(() -> nothingFits(application, all));
    }

    private static StateMeshException nothingFits(ApplicationView application, List<Logs.Source> all) {
        List<String> there = all.stream()
                .map(source -> source.pod() + "/" + source.container() + (source.running() ? "" : " (not running)"))
                .toList();
        return new StateMeshException(
                ClientErrors.NOT_FOUND,
                "'" + application.name() + "' has no matching running container (" + application.phaseOrPending()
                        + ").",
                there,
                List.of("statemesh apps info " + application.name()));
    }
}
