// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.application.Logs;
import net.statemesh.cli.application.Plan;
import net.statemesh.cli.application.Rollout;
import net.statemesh.cli.application.RolloutErrors;
import net.statemesh.cli.application.WorkloadName;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ObjectStates;
import net.statemesh.cli.manifest.Manifest;
import net.statemesh.cli.manifest.PodTrouble;
import net.statemesh.cli.manifest.Progress;
import net.statemesh.cli.operation.DeployListener;

/**
 * Waits until an object other than an Application is ready, fails or times out. It watches the object on the calling
 * thread, and polls its pods for failures that waiting will not resolve.
 */
final class ObjectRollout {
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    private static final int LOG_LINES = 20;
    private static final int MAX_PODS_SHOWN = 5;

    private final ApiClient api;
    private final DeployListener listener;
    private final ObjectChange write;
    private final Manifest manifest;
    private final Set<String> earlierPods;
    private JsonNode object = MissingNode.getInstance();
    private String lastPrinted = "";

    /**
     * Must be called before the write. It records the existing pods, whose problems do not fail a deploy that may fix
     * them.
     */
    ObjectRollout(ApiClient api, DeployListener listener, ObjectChange write) {
        this.api = api;
        this.listener = listener;
        this.write = write;
        this.manifest = write.manifest();
        if (write.change() != Plan.Kind.CREATED && Progress.hasPods(manifest)) {
            object = api.find(write.path()).orElse(object);
        }
        this.earlierPods = pods().map(pod -> pod.at("/metadata/uid").asText()).collect(Collectors.toSet());
    }

    /** Waits for the object, retrying until the timeout while the API server is unavailable. */
    void await(Duration timeout) {
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        boolean done = false;
        while (!done) {
            boolean late = System.nanoTime() - deadlineNanos > 0;
            try {
                done = poll(late, timeout);
            } catch (StateMeshException e) {
                if (late || !ObjectStates.isPassing(e)) {
                    throw e;
                }
            }
        }
    }

    private boolean poll(boolean last, Duration timeout) {
        Optional<Progress> over =
                new ObjectStates(api, write.collection(), manifest.name()).await(POLL_INTERVAL, this::judge);
        if (over.isPresent() && over.get().state() == Progress.State.DONE) {
            listener.done(manifest + "  " + over.get().words());
            return true;
        }
        List<JsonNode> pods = pods().toList();
        List<PodTrouble> troubles = troubles(pods.stream());
        List<PodTrouble> ofNewPods = troubles(pods.stream()
                .filter(pod -> !earlierPods.contains(pod.at("/metadata/uid").asText())));
        if (over.isPresent()) {
            throw failure(RolloutErrors.FAILED, "has failed", troubles);
        }
        if (!ofNewPods.isEmpty() && !ofNewPods.getFirst().reason().isEmpty()) {
            throw failure(RolloutErrors.forReason(ofNewPods.getFirst().reason()), "failed to start", ofNewPods);
        }
        if (last) {
            throw failure(RolloutErrors.TIMEOUT, "is not ready after " + timeout.toSeconds() + " s", troubles);
        }
        String line = "    " + manifest + "  " + words() + (troubles.isEmpty() ? "" : "; " + troubles.getFirst());
        if (!line.equals(lastPrinted)) {
            listener.progress(line);
            lastPrinted = line;
        }
        return false;
    }

    private Optional<Progress> judge(Optional<JsonNode> state) {
        object = state.orElseThrow(
                () -> new StateMeshException(RolloutErrors.GONE, manifest + " was deleted meanwhile."));
        return Optional.of(Progress.of(manifest.kind(), object))
                .filter(progress -> progress.state() != Progress.State.UNDERWAY);
    }

    private String words() {
        return Progress.of(manifest.kind(), object).words();
    }

    private Stream<JsonNode> pods() {
        if (manifest.kind().equals("Pod")) {
            return Stream.of(object);
        }
        return WorkloadName.pods(api, write.namespace(), object).stream();
    }

    /** Returns the pods' problems, terminal ones first. */
    private static List<PodTrouble> troubles(Stream<JsonNode> pods) {
        return pods.flatMap(pod -> PodTrouble.of(pod).stream())
                .sorted(Comparator.comparing(trouble -> trouble.reason().isEmpty()))
                .limit(MAX_PODS_SHOWN)
                .toList();
    }

    private StateMeshException failure(ErrorCode code, String what, List<PodTrouble> troubles) {
        List<String> evidence = new ArrayList<>(List.of(words()));
        troubles.forEach(trouble -> evidence.add(trouble.toString()));
        troubles.stream()
                .filter(trouble -> !trouble.container().isEmpty())
                .findFirst()
                .ifPresent(trouble -> evidence.addAll(Rollout.quoted(trouble.pod(), log(trouble))));
        String where = write.namespace().isEmpty() ? "" : " -n " + write.namespace();
        return new StateMeshException(
                code,
                manifest + " (" + manifest.origin() + ") " + what + ".",
                evidence,
                List.of("kubectl describe" + where + " " + manifest, "fix the cause and deploy again"));
    }

    private List<String> log(PodTrouble trouble) {
        try {
            return new Logs(api, write.namespace())
                            .read(
                                    new Logs.Source(trouble.pod(), trouble.container(), true, 0, false),
                                    "&tailLines=" + LOG_LINES)
                            .stream()
                            .map(Logs.Line::text)
                            .toList();
        } catch (StateMeshException e) {
            return List.of("(logs are not available: " + e.sentence() + ")");
        }
    }
}
