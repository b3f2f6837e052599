// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.nodes;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.client.ObjectStates;
import net.statemesh.cli.output.Console;

/**
 * Waits until a node has no replicas and no volume depends on it, and throws if the drain is cancelled or times out.
 * Watching the Node is enough, because the master updates its status after each move.
 */
final class DrainWait {
    private static final int MAX_SHOWN = 10;

    private final ApiClient api;
    private final Console console;

    DrainWait(ApiClient api, Console console) {
        this.api = api;
        this.console = console;
    }

    void await(String node, Duration timeout) {
        AtomicReference<String> shown =
                new AtomicReference<>(NodeReplicas.of(api, node).left());
        Optional<Boolean> empty = new ObjectStates(api, ApiPaths.nodes(), node).await(timeout, state -> {
            NodeView seen = NodeView.of(state.orElseThrow(() -> gone(node)));
            if (seen.use().drainedBy().isEmpty()) {
                throw interrupted(node);
            }
            NodeReplicas replicas = NodeReplicas.of(api, node);
            Optional<String> left =
                    replicas.replicas().isEmpty() ? state.flatMap(DrainWait::volumes) : Optional.of(replicas.left());
            left.filter(text -> !text.equals(shown.getAndSet(text))).ifPresent(text -> console.progress("    " + text));
            return left.isEmpty() ? Optional.of(true) : Optional.empty();
        });
        if (empty.isEmpty()) {
            throw timeout(node, timeout, shown.toString());
        }
    }

    private static Optional<String> volumes(JsonNode node) {
        return node.at("/status/conditions")
                .valueStream()
                .filter(each -> each.path("type").asText().equals(ConditionTypes.KEEPS_VOLUMES)
                        && each.path("status").asText().equals("True"))
                .map(each -> each.path("message").asText())
                .findFirst();
    }

    private StateMeshException timeout(String node, Duration timeout, String left) {
        NodeReplicas replicas = NodeReplicas.of(api, node);
        List<String> evidence = Stream.concat(
                        Stream.of(left),
                        replicas.replicas().stream()
                                .map(replica -> ApiPaths.application(
                                        NodeReplicas.project(replica), NodeReplicas.application(replica)))
                                .distinct()
                                .limit(MAX_SHOWN)
                                .flatMap(this::obstacles))
                .toList();
        return new StateMeshException(
                NodeErrors.DRAIN_TIMEOUT,
                "'" + node + "' is not drained after " + timeout.toSeconds() + " s; the master continues the drain.",
                evidence,
                List.of(
                        "statemesh node drain " + node + " --timeout 30m to keep waiting",
                        "statemesh node uncordon " + node + " to give up"));
    }

    /** Describes an application's replicas that are not ready. */
    private Stream<String> obstacles(String application) {
        return api.find(application).stream()
                .flatMap(object -> StreamSupport.stream(
                        object.at("/status/replicaStatuses").spliterator(), false))
                .filter(replica -> replica.has("message")
                        && !replica.path("state").asText().equals("Ready"))
                .limit(MAX_SHOWN)
                .map(DrainWait::describe);
    }

    private static String describe(JsonNode replica) {
        return replica.path("name").asText() + " is " + replica.path("state").asText() + ": "
                + replica.path("message").asText().lines().findFirst().orElse("");
    }

    private static StateMeshException interrupted(String node) {
        return new StateMeshException(
                NodeErrors.DRAIN_ENDED,
                "Another user cancelled the drain of '" + node + "'.",
                "statemesh node info " + node);
    }

    private static StateMeshException gone(String node) {
        return new StateMeshException(
                ClientErrors.NOT_FOUND, "Node '" + node + "' left the zone.", "statemesh node list");
    }
}
