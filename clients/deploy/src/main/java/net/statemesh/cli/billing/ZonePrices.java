// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.billing;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import net.statemesh.api.price.PriceList;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ClientErrors;

/** Reads the zone's price list. */
public final class ZonePrices {
    public static final String PATH = "/api/v1/namespaces/" + PriceList.NAMESPACE + "/configmaps/" + PriceList.NAME;

    private ZonePrices() {}

    /** Returns empty in a zone without billing, where users have no permission to read the list. */
    public static Optional<PriceList> find(ApiClient api) {
        return ClientErrors.<Optional<JsonNode>>unlessForbidden(() -> api.findPath(PATH), Optional.empty())
                .map(found -> PriceList.of(found.path("data")
                        .propertyStream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, entry -> entry.getValue().asText()))));
    }
}
