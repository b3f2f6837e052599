// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.prices;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.price.Meter;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code prices list}. */
@Command(
        mixinStandardHelpOptions = true,
        description = "Nodes that are not listed charge the cap. Offers are shown to users who may list nodes.")
final class ListPrices implements Callable<Integer> {
    private record Row(String scope, Prices prices) {
        JsonNode document() {
            ObjectNode document = JsonNodeFactory.instance.objectNode().put("scope", scope);
            Meter.PRICED.forEach(meter ->
                    document.putObject(meter.word()).put("unit", meter.unit()).put("priceNanos", prices.of(meter)));
            return document;
        }
    }

    private final Session session;

    @Mixin
    private final OutputOption output = new OutputOption();

    ListPrices(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        try (ApiClient api = session.api()) {
            PriceList list = PriceCommands.require(api);
            List<Row> rows = new ArrayList<>(List.of(new Row("cap", list.cap())));
            api.listIfAllowed(ApiPaths.nodes()).stream()
                    .map(node -> new Row(
                            "node/" + node.at("/metadata/name").asText(),
                            list.cap().min(PriceCommands.offerOf(node).atLeastFloorOf(list.cap()))))
                    .filter(row -> !row.prices().equals(list.cap()))
                    .forEach(rows::add);
            List<Listing.Column<Row>> columns = new ArrayList<>(List.of(Listing.Column.of("SCOPE", Row::scope)));
            Meter.PRICED.forEach(meter -> columns.add(Listing.Column.of(
                    meter.name() + "/" + meter.unit(), row -> "$" + row.prices().dollars(meter))));
            new Listing<>(columns, Row::scope, Row::document).print(rows, output.format(), session.console(), "");
            session.console()
                    .progress("Prices include a network fee of " + BigDecimal.valueOf(list.feeBasisPoints(), 2)
                            + "%. Storage is charged for each volume replica.");
        }
        return 0;
    }
}
