// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Reason;
import net.statemesh.api.application.EnvVariable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.run.RunPhase;
import net.statemesh.api.run.RunStatus;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiObjects;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.ObjectStates;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.cli.operation.DeployListener;
import net.statemesh.cli.text.Nearest;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/** Lists and follows the runs of one project. */
public record Runs(ApiClient api, String project) {
    /**
     * Added to a run's timeout in the wait for its start. It only elapses if the master, which enforces that timeout,
     * is unavailable.
     */
    private static final Duration GRACE = Duration.ofMinutes(5);

    private static final Duration BETWEEN_READS = Duration.ofSeconds(2);

    /**
     * Returns a Run without a spec. An application owns its runs, so that they are deleted with it, because they use
     * its Secrets and network policy.
     */
    public static ObjectNode manifest(@Nullable ApplicationView application) {
        ObjectNode run = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", ApiGroup.API_VERSION)
                .put("kind", "Run");
        run.putObject("metadata").put("generateName", application == null ? "run-" : application.name() + "-run-");
        if (application != null) {
            String uid = application.object().at("/metadata/uid").asText();
            ApiObjects.addOwner(run, ApiGroup.API_VERSION, "Application", application.name(), uid);
        }
        return run;
    }

    /**
     * Creates a run. Its credentials are stored in a Secret that is deleted with it.
     *
     * @param manifest makes the Run from the variables that refer to that Secret
     */
    public RunView start(Map<String, String> credentials, Function<List<EnvVariable>, ObjectNode> manifest) {
        String name = "run-" + UUID.randomUUID();
        ObjectNode run = manifest.apply(credentials.keySet().stream()
                .map(key -> new EnvVariable(key, null, new EnvVariable.SecretKey(name, key)))
                .toList());
        if (credentials.isEmpty()) {
            return RunView.of(api.create(ApiPaths.runs(project), run));
        }
        ObjectNode secret = TokenAccounts.object("v1", "Secret", name);
        credentials.forEach(
                (key, value) -> secret.withObject("/data").put(key, value.getBytes(StandardCharsets.UTF_8)));
        api.create(ApiPaths.secrets(project), secret);
        String path = ApiPaths.secrets(project) + "/" + name;
        JsonNode created;
        try {
            created = api.create(ApiPaths.runs(project), run);
        } catch (StateMeshException e) {
            api.delete(path);
            throw e;
        }
        JsonNode owner = created.path("metadata");
        api.mergePatch(
                path,
                ApiObjects.addOwner(
                        Json.object(),
                        ApiGroup.API_VERSION,
                        "Run",
                        owner.path("name").asText(),
                        owner.path("uid").asText()));
        return RunView.of(created);
    }

    /** Returns the runs, newest first. */
    public List<RunView> all() {
        return api.list(ApiPaths.runs(project)).stream()
                .map(RunView::of)
                .sorted(Comparator.comparing(RunView::created)
                        .thenComparing(RunView::name)
                        .reversed())
                .toList();
    }

    public RunView find(String name) {
        List<RunView> all = all();
        return all.stream()
                .filter(run -> run.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new StateMeshException(
                        ClientErrors.NOT_FOUND,
                        "There is no run '" + name + "' in project '" + project + "'.",
                        Nearest.didYouMean(name, all.stream().map(RunView::name).toList()),
                        List.of("statemesh runs list")));
    }

    /**
     * Streams a run's output and returns its exit code. Each line is passed on once, even if the connection breaks.
     * Throws if the run does not start, or is cancelled, lost or timed out.
     */
    public int follow(RunView first, DeployListener listener, Consumer<String> output) {
        RunView run = awaitStart(first, listener);
        LogPosition position = new LogPosition();
        print(run, position, listener, output);
        while (!run.status().phase().isOver()) {
            run = await(run.name(), BETWEEN_READS, now -> now.status().phase().isOver())
                    .orElse(run);
            print(run, position, listener, output);
        }
        return exitCode(run);
    }

    private RunView awaitStart(RunView run, DeployListener listener) {
        Set<String> said = new HashSet<>(Set.of(""));
        Duration timeout = GRACE.plusSeconds(run.spec().timeoutSeconds());
        return await(run.name(), timeout, now -> {
                    boolean waits = now.status().phase() == RunPhase.PENDING;
                    if (waits && said.add(now.why())) {
                        listener.progress("  waiting: " + now.why());
                    }
                    return !waits;
                })
                .orElseThrow(() -> new StateMeshException(
                        RunErrors.TIMEOUT,
                        "The zone has not started '" + run.name() + "' within " + timeout.toSeconds() + " s.",
                        "statemesh status",
                        "statemesh runs cancel " + run.name()));
    }

    public Optional<RunView> await(String name, Duration timeout, Predicate<RunView> wanted) {
        return new ObjectStates(api, ApiPaths.runs(project), name)
                .await(
                        timeout,
                        state -> Optional.of(RunView.of(state.orElseThrow(() -> new StateMeshException(
                                        RunErrors.CANCELLED,
                                        "'" + name + "' was deleted meanwhile.",
                                        "statemesh runs list"))))
                                .filter(wanted));
    }

    private void print(RunView run, LogPosition position, DeployListener listener, Consumer<String> output) {
        String pod = run.status().pod();
        if (pod == null || !mayHaveOutput(run.status())) {
            return;
        }
        Instant from = position.resume();
        String since = from.equals(Instant.MIN) ? "" : "&sinceTime=" + ApiPaths.encode(from.toString());
        try {
            new Logs(api, project).follow(new Logs.Source(pod, "", true, 0, true), since + "&follow=true", line -> {
                if (position.advance(line)) {
                    output.accept(line.text());
                }
            });
        } catch (StateMeshException e) {
            boolean neverBegan = run.status().exitCode() == null && e.code().equals(ClientErrors.NOT_FOUND);
            if (run.status().phase().isOver() && !neverBegan) {
                listener.progress("  its output cannot be read: " + e.sentence());
            }
        }
    }

    /** A kubelet that terminates a pod at its deadline, as for a cancelled run, may never report the exit code. */
    private static boolean mayHaveOutput(RunStatus status) {
        return !status.phase().isOver()
                || status.exitCode() != null
                || Reason.RUN_CANCELLED.equals(status.reason())
                || Reason.DEADLINE_EXCEEDED.equals(status.reason());
    }

    private static int exitCode(RunView run) {
        String reason = Objects.requireNonNullElse(run.status().reason(), "");
        if (reason.equals(Reason.RUN_SUCCEEDED) || reason.equals(Reason.RUN_FAILED)) {
            return Objects.requireNonNullElse(run.status().exitCode(), 0);
        }
        throw new StateMeshException(
                RunErrors.forReason(reason),
                "'" + run.name() + "' failed: " + run.why() + ".",
                List.of(),
                reason.equals(Reason.DEADLINE_EXCEEDED)
                        ? List.of("statemesh run --timeout 12h …")
                        : List.of("statemesh runs list"));
    }
}
