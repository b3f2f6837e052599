// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.operations;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.operation.Operation;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.console.deploy.DeploySlots;
import net.statemesh.console.deploy.ProgressStream;
import net.statemesh.console.deploy.RequestFields;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.http.Exchange;
import net.statemesh.console.http.Json;
import net.statemesh.console.login.Caller;
import net.statemesh.console.zone.ZoneAccess;
import net.statemesh.machine.Sha256;

/**
 * Plans and runs operations with the caller's token. The server keeps no plan: a run plans again, and is refused if its
 * effects differ from those that the user has seen.
 */
public final class OperationRoutes {
    private static final Pattern PATH = Pattern.compile(
            "/api/projects/(?<project>[a-z0-9-]{1,63})/operations/(?<name>[a-z-]{1,63})/(?<step>plan|run)");
    private static final Map<String, Function<OperationRequest, Operation<?>>> OPERATIONS = Stream.of(
                    DeletionOperations.BY_NAME,
                    RestoreOperations.BY_NAME,
                    AccessOperations.BY_NAME,
                    DeletedStoreRoutes.BY_NAME)
            .flatMap(family -> family.entrySet().stream())
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));

    private final DeploySlots slots = new DeploySlots("operations", 8, 32);
    private final ZoneAccess zone;

    public OperationRoutes(ZoneAccess zone) {
        this.zone = zone;
    }

    public static boolean handles(String path) {
        return PATH.matcher(path).matches();
    }

    public void serve(Exchange exchange, Caller caller) {
        Matcher path = PATH.matcher(exchange.path());
        Function<OperationRequest, Operation<?>> planner = path.matches() ? OPERATIONS.get(path.group("name")) : null;
        if (planner == null || !exchange.method().equals("POST")) {
            throw ConsoleErrors.notFound("such path");
        }
        JsonNode body = exchange.smallJson();
        RequestFields fields = new RequestFields(body, "", List.of("input", "digest"));
        slots.run(caller.name(), () -> {
            try (ApiClient api = zone.as(caller.name(), caller.token())) {
                Operation<?> operation = planner.apply(
                        new OperationRequest(api, path.group("project"), body.path("input"), caller, zone));
                if (path.group("step").equals("plan")) {
                    exchange.send(document(operation.plan()));
                } else {
                    run(exchange, operation, fields.required("digest"));
                }
            }
        });
    }

    private static void run(Exchange exchange, Operation<?> operation, String confirmedDigest) {
        if (!confirmedDigest.equals(digest(operation.plan()))) {
            throw new StateMeshException(
                    ClientErrors.CONFLICT,
                    "Nothing was changed, because the plan is no longer the one that you have confirmed.",
                    operation.plan().effects(),
                    List.of("review the new plan, and confirm it"));
        }
        ProgressStream.serve(exchange, listener -> {
            operation.run(listener);
            return document(operation.plan());
        });
    }

    private static ObjectNode document(OperationPlan plan) {
        return Json.MAPPER.<ObjectNode>valueToTree(plan).put("digest", digest(plan));
    }

    private static String digest(OperationPlan plan) {
        return HexFormat.of()
                .formatHex(Sha256.of(String.join("\n", plan.effects()).getBytes(UTF_8)));
    }
}
