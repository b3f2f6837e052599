// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.operations;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.deleted.DeletedStores;
import net.statemesh.cli.operation.Operation;
import net.statemesh.console.deploy.RequestFields;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.http.Exchange;
import net.statemesh.console.http.Json;
import net.statemesh.console.login.Caller;
import net.statemesh.console.zone.ZoneAccess;

/** Lists, restores and purges deleted stores with the caller's token. Without a project, it lists those of the zone. */
public final class DeletedStoreRoutes {
    public static final String PATH = "/api/deleted-stores";

    private static final Duration RESTORE_TIMEOUT = Duration.ofMinutes(5);

    static final Map<String, Function<OperationRequest, Operation<?>>> BY_NAME = Map.of(
            "restore-deleted",
            request -> new DeletedStores(request.api(), request.project())
                    .restore(request.fields("id").required("id"), RESTORE_TIMEOUT),
            "purge-deleted",
            DeletedStoreRoutes::purge);

    private DeletedStoreRoutes() {}

    public static void serve(ZoneAccess zone, Exchange exchange, Caller caller) {
        if (!exchange.method().equals("GET")) {
            throw ConsoleErrors.notFound("such path");
        }
        try (ApiClient api = zone.as(caller.name(), caller.token())) {
            exchange.send(Json.items(new DeletedStores(api, exchange.parameter("project"))
                    .all().stream().<JsonNode>map(Json.MAPPER::valueToTree)));
        }
    }

    private static Operation<?> purge(OperationRequest request) {
        RequestFields fields = request.fields("id", "projectDeleted");
        return new DeletedStores(request.api(), fields.flag("projectDeleted") ? "" : request.project())
                .purge(fields.required("id"));
    }
}
