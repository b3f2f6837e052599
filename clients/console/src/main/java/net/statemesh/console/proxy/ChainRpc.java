// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.proxy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.URI;
import java.util.List;
import net.statemesh.client.RpcFilter;
import net.statemesh.console.http.ConsoleErrors;
import net.statemesh.console.http.Exchange;
import net.statemesh.console.http.Json;
import net.statemesh.console.http.Permits;
import net.statemesh.console.zone.ZoneAccess;

/**
 * A public JSON-RPC endpoint of the zone's chain. Wallets need one, and the chain's own nodes are often unreachable
 * from outside.
 */
public final class ChainRpc {
    private static final int MAX_BATCH = 20;
    private static final int MAX_CONCURRENT = 8;
    private static final int MAX_BODY_BYTES = 256 << 10;
    private static final RpcFilter FILTER = RpcFilter.WALLETS;

    private final Permits permits = new Permits(MAX_CONCURRENT, "chain requests");
    private final ZoneAccess zone;

    public ChainRpc(ZoneAccess zone) {
        this.zone = zone;
    }

    /** Any origin may call it, because it uses no login. */
    public void serve(Exchange exchange) {
        exchange.setHeader("Access-Control-Allow-Origin", "*")
                .setHeader("Access-Control-Allow-Headers", "Content-Type");
        if (exchange.method().equals("OPTIONS")) {
            exchange.sendNoContent();
            return;
        }
        URI node = URI.create(zone.chainUrl().orElseThrow(() -> ConsoleErrors.notFound("chain")));
        if (exchange.body().length > MAX_BODY_BYTES) {
            throw ConsoleErrors.tooLarge(MAX_BODY_BYTES);
        }
        permits.run(() -> {
            JsonNode body = exchange.json();
            List<JsonNode> calls = body.isArray() ? body.valueStream().toList() : List.of(body);
            if (calls.size() > MAX_BATCH
                    || !calls.stream()
                            .allMatch(call -> FILTER.allows(call.path("method").asText()))) {
                ObjectNode refusal = Json.object().put("jsonrpc", "2.0").set("id", body.get("id"));
                refusal.putObject("error")
                        .put("code", -32_601)
                        .put("message", "Send at most " + MAX_BATCH + " calls, of these methods: " + FILTER.methods());
                exchange.send(refusal);
            } else {
                // The node gets the tree that was checked, so that a repeated key cannot name another method.
                exchange.send(
                        200,
                        "application/json",
                        new Fetcher(zone).post("chain", node, body).body());
            }
        });
    }
}
