// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console.market;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.ChainClient;
import net.statemesh.client.ChainClientErrors;
import net.statemesh.client.ChainState;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.evm.Chain;
import org.jspecify.annotations.Nullable;

/** The zone's chain and billing service. Either can be missing, and the zone's settings can change at any time. */
final class ZoneChain {
    final Market.Sources sources;
    private @Nullable ChainClient client;

    ZoneChain(Market.Sources sources) {
        this.sources = sources;
    }

    synchronized ChainClient client() {
        String url = sources.chainUrl()
                .orElseThrow(() -> unavailable("This zone has no chain.", "ask the zone's administrator"));
        if (client == null || !client.url().equals(url)) {
            client = new ChainClient(url);
        }
        return client;
    }

    Chain chain() {
        return new Chain(client()::exchange);
    }

    ChainState state() {
        return ChainState.at(client());
    }

    JsonNode billing(String method, String path, @Nullable JsonNode body) {
        return sources.billing(method, path, body)
                .orElseThrow(() -> PaymentErrors.error(
                        PaymentErrors.INVALID, "This zone has no billing, so it takes no payments."));
    }

    PaymentsContract payments() {
        return new PaymentsContract(
                chain(), Pot.parse(billing("GET", "/payments/pot", null).toString()));
    }

    /** Returns the first-version pot from which the zone has migrated. */
    Optional<PaymentsContract> former() {
        return Optional.ofNullable(billing("GET", "/payments/status", null).get("former"))
                .map(json -> new PaymentsContract(chain(), Pot.parse(json.toString())));
    }

    static StateMeshException unavailable(String sentence, String next) {
        return PaymentErrors.error(ChainClientErrors.NO_CHAIN, sentence, next);
    }
}
