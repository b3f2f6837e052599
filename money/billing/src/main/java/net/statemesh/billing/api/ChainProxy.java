// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.payments.evm.Rpc;

/**
 * Forwards the JSON-RPC requests of any authenticated user to the zone's own chain, which customers outside the mesh
 * cannot reach.
 */
record ChainProxy(Rpc chain) {
    private static final List<String> METHODS = List.of(
            "eth_call",
            "eth_chainId",
            "eth_estimateGas",
            "eth_gasPrice",
            "eth_getBalance",
            "eth_getBlockByNumber",
            "eth_getCode",
            "eth_getTransactionCount",
            "eth_getTransactionReceipt",
            "eth_maxPriorityFeePerGas",
            "eth_sendRawTransaction");

    JsonNode forward(Request request) {
        String method = request.text("method");
        if (!METHODS.contains(method)) {
            throw BillingErrors.invalid("method", method, String.join(", ", METHODS));
        }
        JsonNode params = request.field("params");
        if (!params.isArray() && !params.isMissingNode()) {
            throw BillingErrors.invalid("params", params.toString(), "a JSON array");
        }
        try {
            JsonNode response = chain.exchange(method, params.valueStream().toArray());
            return response instanceof ObjectNode object ? object.set("id", request.field("id")) : response;
        } catch (StateMeshException _) {
            throw Routes.unavailable("The zone's chain does not respond.");
        }
    }
}
