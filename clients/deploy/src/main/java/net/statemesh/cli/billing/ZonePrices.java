// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.billing;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import net.statemesh.api.price.PriceList;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiObjects;
import net.statemesh.cli.client.ClientErrors;

/** Reads the zone's price list. */
public final class ZonePrices {
    public static final String PATH = "/api/v1/namespaces/" + PriceList.NAMESPACE + "/configmaps/" + PriceList.NAME;

    private ZonePrices() {}

    /** Returns empty in a zone without billing, where users have no permission to read the list. */
    public static Optional<PriceList> find(ApiClient api) {
        Optional<JsonNode> list = ClientErrors.unlessForbidden(() -> api.findPath(PATH), Optional.empty());
        return list.map(found -> PriceList.of(ApiObjects.texts(found.path("data"))));
    }
}
