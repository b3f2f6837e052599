// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.projects;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import net.statemesh.api.billing.Pause;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ObjectStates;

/**
 * Waits for the master to reconcile a project. A timeout throws {@link ProjectErrors#TIMEOUT}, or the API server's
 * error if the last request failed.
 */
final class ProjectWait {
    private final ApiClient api;

    ProjectWait(ApiClient api) {
        this.api = api;
    }

    /** Waits until the phase is Ready for the project's current spec. Throws if the project fails or is deleted. */
    JsonNode ready(String name, Duration timeout) {
        return await(name, timeout, "Ready", project -> {
            JsonNode there = project.orElseThrow(() ->
                    new StateMeshException(ProjectErrors.FAILED, "Project '" + name + "' was deleted meanwhile."));
            return isReady(there) ? Optional.of(there) : Optional.empty();
        });
    }

    void gone(String name, Duration timeout) {
        await(name, timeout, "gone", project -> project.isEmpty() ? Optional.of(true) : Optional.empty());
    }

    /** Waits until the nodes have confirmed that the project's pods have stopped. */
    void suspended(String name, Duration timeout) {
        Instant deadline = Instant.now().plus(timeout);
        awaitQuota(name, true, timeout);
        String pods = "/api/v1/namespaces/" + name + "/pods";
        for (JsonNode pod : api.list(pods)) {
            String podName = pod.at("/metadata/name").asText();
            if (isRunning(pod)
                    && new ObjectStates(api, pods, podName)
                            .await(
                                    Duration.between(Instant.now(), deadline),
                                    now -> when(
                                            now.filter(ProjectWait::isRunning).isEmpty()))
                            .isEmpty()) {
                throw new StateMeshException(
                        ProjectErrors.TIMEOUT,
                        "Project '" + name + "' is suspended, but node '"
                                + pod.at("/spec/nodeName").asText() + "' has not confirmed that pod '" + podName
                                + "' has stopped.",
                        "statemesh status");
            }
        }
    }

    void resumed(String name, Duration timeout) {
        awaitQuota(name, false, timeout);
    }

    static String quotas(String project) {
        return "/api/v1/namespaces/" + project + "/resourcequotas";
    }

    private void awaitQuota(String name, boolean exists, Duration timeout) {
        var _ = new ObjectStates(api, quotas(name), Pause.SUSPENDED.quota())
                .await(timeout, quota -> when(quota.isPresent() == exists))
                .orElseThrow(() -> timeout(name, timeout, exists ? "suspended" : "resumed", ""));
    }

    private static boolean isRunning(JsonNode pod) {
        return pod.path("spec").has("nodeName")
                && !List.of("Succeeded", "Failed")
                        .contains(pod.at("/status/phase").asText());
    }

    private static Optional<Boolean> when(boolean holds) {
        return holds ? Optional.of(true) : Optional.empty();
    }

    private <T> T await(String name, Duration timeout, String wanted, Function<Optional<JsonNode>, Optional<T>> judge) {
        AtomicReference<String> phase = new AtomicReference<>("");
        return new ObjectStates(api, ApiPaths.projects(), name)
                .await(timeout, project -> {
                    phase.set(project.map(there -> there.at("/status/phase").asText())
                            .orElse(""));
                    return judge.apply(project);
                })
                .orElseThrow(() -> timeout(name, timeout, wanted, String.valueOf(phase.get())));
    }

    private static StateMeshException timeout(String name, Duration timeout, String wanted, String phase) {
        return new StateMeshException(
                ProjectErrors.TIMEOUT,
                "Project '" + name + "' is not " + wanted + " after " + timeout.toSeconds() + " s.",
                List.of("its phase is " + (phase.isEmpty() ? "unknown: the master has not processed it yet" : phase)),
                List.of("statemesh status", "statemesh projects list"));
    }

    private static boolean isReady(JsonNode project) {
        String phase = project.at("/status/phase").asText();
        boolean current = project.at("/status/observedGeneration").asLong()
                >= project.at("/metadata/generation").asLong();
        if (phase.equals("Failed") && current) {
            String message = "";
            for (JsonNode condition : project.at("/status/conditions")) {
                if (condition.path("status").asText().equals("False")) {
                    message = condition.path("reason").asText() + ": "
                            + condition.path("message").asText();
                }
            }
            throw new StateMeshException(
                    ProjectErrors.FAILED,
                    "Project '" + project.at("/metadata/name").asText() + "' cannot be made ready.",
                    message.isEmpty() ? List.of() : List.of(message),
                    List.of("another name", "statemesh projects list"));
        }
        return phase.equals("Ready") && current;
    }
}
