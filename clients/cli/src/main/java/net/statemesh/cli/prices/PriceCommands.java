// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.prices;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.price.PriceErrors;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.cli.CommandEntry;
import net.statemesh.cli.billing.ZonePrices;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiObjects;

/** The {@code prices} group, and access to the zone's price list. */
public final class PriceCommands {
    static final String PATH = ZonePrices.PATH;

    private PriceCommands() {}

    public static CommandEntry group() {
        return CommandEntry.group(
                "prices",
                "Show and set the prices of the zone and its nodes.",
                CommandEntry.leaf("list", "Show the zone's price cap and the offers of nodes.", ListPrices::new),
                CommandEntry.leaf(
                        "set", "Set the prices of a node or a tier, the zone's cap, or the holdback.", SetPrices::new));
    }

    /** Returns empty in a zone without billing, where users have no permission to read the list. */
    static Optional<PriceList> find(ApiClient api) {
        return ZonePrices.find(api);
    }

    static PriceList require(ApiClient api) {
        return find(api)
                .orElseThrow(() -> new StateMeshException(
                        PriceErrors.NOT_BILLED,
                        "This zone has no prices, because billing is not enabled.",
                        "ask the zone administrator to enable billing"));
    }

    static TrustTier tierOf(JsonNode node) {
        return TrustTier.ofNodeLabels(ApiObjects.texts(node.at("/metadata/labels")));
    }

    static Prices offerOf(JsonNode node) {
        return Prices.offeredBy(ApiObjects.texts(node.at("/metadata/annotations")));
    }
}
