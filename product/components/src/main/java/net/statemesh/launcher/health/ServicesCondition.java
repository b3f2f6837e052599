// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.health;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.health.Check;
import net.statemesh.cli.health.NodeChecks;
import net.statemesh.machine.Json;
import org.jspecify.annotations.Nullable;

/** Writes a node's failing checks into its Node, when they change. */
public final class ServicesCondition implements Consumer<List<Check>> {
    /** A restored zone has an old condition. */
    private static final Duration REPEAT_AFTER = Duration.ofMinutes(10);

    private final String node;
    private final Supplier<ApiClient> clients;
    private @Nullable List<String> written;
    private Instant writtenAt = Instant.EPOCH;
    private Instant changedAt = Instant.EPOCH;

    public ServicesCondition(String node, Supplier<ApiClient> clients) {
        this.node = node;
        this.clients = clients;
    }

    @Override
    public void accept(List<Check> checks) {
        Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);
        List<String> failures = checks.stream()
                .filter(Check::fails)
                .map(check -> check.on("").title() + ": " + check.cause())
                .toList();
        if (!failures.equals(written)) {
            changedAt = now;
        } else if (writtenAt.plus(REPEAT_AFTER).isAfter(now)) {
            return;
        }
        ObjectNode object = Json.object().put("apiVersion", "v1").put("kind", "Node");
        object.putObject("metadata").put("name", node);
        object.putObject("status")
                .putArray("conditions")
                .addObject()
                .put("type", NodeChecks.SERVICES_HEALTHY)
                .put("status", failures.isEmpty() ? "True" : "False")
                .put("reason", failures.isEmpty() ? "ChecksPass" : "ChecksFail")
                .put("message", failures.isEmpty() ? "All services run." : String.join(" ", failures))
                .put("lastTransitionTime", changedAt.toString());
        written = null; // A request that times out may still have been applied.
        try (ApiClient api = clients.get()) {
            api.apply(ApiPaths.node(node) + "/status", object, false);
        }
        written = failures;
        writtenAt = now;
    }
}
