// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.service;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.statemesh.payments.evm.Rpc;

/**
 * Reuses each response for a short time, so that the attesters of a development committee cost its node as much as one
 * does.
 */
final class SharedRpc implements Rpc {
    private record Request(String method, List<Object> params) {}

    private record Response(JsonNode body, long timeNanos) {}

    private final Map<Request, Response> recent = new HashMap<>();
    private final Rpc node;
    private final Duration validity;

    SharedRpc(Rpc node, Duration validity) {
        this.node = node;
        this.validity = validity;
    }

    @Override
    public synchronized JsonNode exchange(String method, Object... params) {
        long now = System.nanoTime();
        recent.values().removeIf(response -> now - response.timeNanos() > validity.toNanos());
        return recent.computeIfAbsent(
                        new Request(method, List.of(params)),
                        _ -> new Response(node.exchange(method, params), System.nanoTime()))
                .body();
    }
}
