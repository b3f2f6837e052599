// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.prices;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.price.HoldbackTerms;
import net.statemesh.api.price.Meter;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.OutputOption;
import net.statemesh.machine.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code prices list}. */
@Command(
        mixinStandardHelpOptions = true,
        description =
                "Nodes that are not listed charge the cap of their trust tier, or else the zone's. Offers are shown to users who may list nodes.")
final class ListPrices implements Callable<Integer> {
    private static final List<String> FREE = List.of(
            "a pod until its first container starts, such as while its image cannot be pulled",
            "pods and volume replicas on a node that is down, unreachable or dedicated to their project",
            "pods and volume replicas on a node that is failing its capacity challenges",
            "idle CPU that a container without a CPU limit uses",
            "memory beyond the default limit, where the zone does not enforce that limit",
            "devices other than whole GPUs",
            "snapshots, backup runs, and deleted volumes while they can be restored",
            "volume replicas that are not in sync, and volumes that are unavailable",
            "images in the registry, logs, and the files of containers",
            "requests, HTTP headers, incoming traffic, and traffic within the zone",
            "traffic that pods send directly to the Internet or to other zones",
            "domains and certificates");

    private record Row(String scope, Prices prices) {
        JsonNode document(HoldbackTerms holdback) {
            ObjectNode document = JsonNodeFactory.instance.objectNode().put("scope", scope);
            Meter.PRICED.forEach(meter ->
                    document.putObject(meter.word()).put("unit", meter.unit()).put("priceNanos", prices.of(meter)));
            FREE.forEach(document.putArray("free")::add);
            document.set("holdback", Json.tree(holdback));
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
            Stream.of(TrustTier.values())
                    .filter(list.tiers()::containsKey)
                    .forEach(tier -> rows.add(new Row("tier/" + tier.word(), list.capOf(tier))));
            api.listIfAllowed(ApiPaths.nodes()).stream()
                    .filter(node -> !pricesOf(list, node).equals(list.capOf(PriceCommands.tierOf(node))))
                    .map(node -> new Row("node/" + node.at("/metadata/name").asText(), pricesOf(list, node)))
                    .forEach(rows::add);
            List<Listing.Column<Row>> columns = new ArrayList<>(List.of(Listing.Column.of("SCOPE", Row::scope)));
            Meter.PRICED.forEach(meter -> columns.add(Listing.Column.of(
                    meter.name() + "/" + meter.unit(), row -> "$" + row.prices().dollars(meter))));
            new Listing<>(columns, Row::scope, row -> row.document(list.holdback()))
                    .print(rows, output.format(), session.console(), "");
            session.console()
                    .progress("Prices include a network fee of " + BigDecimal.valueOf(list.feeBasisPoints(), 2)
                            + "%. Storage is charged for each volume replica.");
            session.console()
                    .progress("A container is charged for its CPU and memory limits. Without a limit, it is charged for"
                            + " its CPU request, and for " + Quantities.ofBytes(Reservation.DEFAULT_MEMORY_LIMIT_BYTES)
                            + " of memory or twice its request if that is more.");
            session.console().progress(HoldbackEntries.sentence(list.holdback()));
            session.console().progress("The following are free:");
            FREE.forEach(item -> session.console().progress("  - " + item));
        }
        return 0;
    }

    private static Prices pricesOf(PriceList list, JsonNode node) {
        return list.pricesOf(PriceCommands.tierOf(node), PriceCommands.offerOf(node));
    }
}
