// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.run.RunPhase;
import net.statemesh.cli.application.ApplicationView;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.Rollout;
import net.statemesh.cli.application.RunErrors;
import net.statemesh.cli.application.RunView;
import net.statemesh.cli.application.Runs;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.operation.DeployListener;

/** The run of a compose service that runs to completion. Its application has no replicas and only defines the run. */
record OneOffRun(Runs runs, RunView run, boolean isNew) {
    private static final String LABEL = ApiGroup.GROUP + "/compose-run-of";

    /** Starts a run, unless the application's current generation has one that has not failed. */
    static OneOffRun of(Applications applications, ApplicationView application) {
        JsonNode object = application.object();
        String version = object.at("/metadata/uid").asText() + "."
                + object.at("/metadata/generation").asText();
        String path = ApiPaths.runs(applications.project());
        Runs runs = new Runs(applications.api(), applications.project());
        Optional<RunView> earlier =
                applications.api().list(path + "?labelSelector=" + ApiPaths.encode(LABEL + "=" + version)).stream()
                        .map(RunView::of)
                        .filter(run -> run.status().phase() != RunPhase.FAILED)
                        .findFirst();
        if (earlier.isPresent()) {
            return new OneOffRun(runs, earlier.get(), false);
        }
        ObjectNode run = Runs.manifest(application);
        run.withObject("/metadata/labels").put(LABEL, version);
        run.putObject("spec")
                .put("application", application.name())
                .set("release", object.at("/status/release/number"));
        return new OneOffRun(runs, RunView.of(applications.api().create(path, run)), true);
    }

    void await(Duration timeout, DeployListener listener) {
        String logs = "statemesh runs logs " + run.name();
        RunView over = runs.await(
                        run.name(), timeout, now -> now.status().phase().isOver())
                .orElseThrow(() -> new StateMeshException(
                        RunErrors.TIMEOUT,
                        "'" + run.of() + "' has not completed after " + timeout.toSeconds()
                                + " s, and is still running.",
                        runs.find(run.name()).why().lines().toList(),
                        List.of(logs, "deploy again to keep waiting")));
        if (over.status().phase() == RunPhase.FAILED) {
            throw new StateMeshException(
                    RunErrors.forReason(Objects.requireNonNullElse(over.status().reason(), "")),
                    "'" + run.of() + "' did not complete: " + over.why() + ".",
                    Stream.concat(
                                    Rollout.quoted(run.name(), over.status().logLines()).stream(),
                                    Stream.of("the services that depend on it were not updated"))
                            .toList(),
                    List.of(logs, "deploy again, to run it again"));
        }
        listener.done(run.of() + "  completed" + (isNew ? "" : " before") + "  " + run.name());
    }
}
