// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainClientErrors;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.evm.Hex;
import net.statemesh.payments.evm.Json;

/**
 * Serves the JSON-RPC requests that a relayed claim needs, to callers without credentials. An operator who has left the
 * zone cannot reach its chain. Each request is rebuilt, so a caller can run no other code than the pot's contract.
 */
record PotReader(PaymentsContract payments, Optional<Pot> former) {
    private static final long MAX_CALL_GAS = 1_000_000;

    record Request(String method, List<JsonNode> params) {}

    JsonNode read(String body) {
        Request request = Json.parse("The request", body, Request.class);
        JsonNode first =
                request.params().isEmpty() ? Json.object() : request.params().getFirst();
        return switch (request.method()) {
            case "eth_chainId" -> exchange(request.method());
            case "eth_getBlockByNumber" -> exchange(request.method(), "latest", false);
            case "eth_getTransactionReceipt" -> exchange(request.method(), first.asText());
            case "eth_call" -> exchange(request.method(), call(first), "latest");
            default ->
                throw refused(
                        "the method is not eth_call, eth_chainId, eth_getBlockByNumber or eth_getTransactionReceipt");
        };
    }

    /** The cause of a failure is left out, because it names the zone's chain node. */
    private JsonNode exchange(String method, Object... params) {
        try {
            return payments.chain().rpc().exchange(method, params);
        } catch (StateMeshException _) {
            throw PaymentErrors.error(
                    ChainClientErrors.NO_CHAIN, "The zone's chain does not respond.", "try again later");
        }
    }

    private JsonNode call(JsonNode asked) {
        String contract = Stream.concat(Stream.of(payments.pot()), former.stream())
                .map(pot -> pot.payments().toString())
                .filter(asked.path("to").asText()::equalsIgnoreCase)
                .findFirst()
                .orElseThrow(() -> refused(
                        "'to' is not the pot's contract, " + payments.pot().payments()));
        return Json.object()
                .put("from", Address.ZERO.toString())
                .put("to", contract)
                .put("gas", Hex.quantity(MAX_CALL_GAS))
                .put("data", asked.path("data").asText());
    }

    private static StateMeshException refused(String reason) {
        return PaymentErrors.error(
                PaymentErrors.INVALID,
                "The zone does not serve this request without credentials, because " + reason + ".",
                "use a chain node with --rpc URL");
    }
}
