// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.prices;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.price.HoldbackTerms;
import net.statemesh.api.price.Meter;
import net.statemesh.api.price.PriceErrors;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.cli.Session;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code prices set}. */
@Command(
        mixinStandardHelpOptions = true,
        description =
                "A decrease applies immediately. An increase applies only to workloads that are created after it. A node's price must be between a quarter of the cap and the cap.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  statemesh prices set --node node-1 cpu=0.003 memory=0.0004",
            "  statemesh prices set --cap egress=0.02",
            "  statemesh prices set --tier measured cpu=0.002",
            "  statemesh prices set --holdback unvouched=100 vouched=0 time=12h"
        })
final class SetPrices implements Callable<Integer> {
    static final class Scope {
        @Option(
                names = "--node",
                paramLabel = "NODE",
                description = "Set this node's offer, as its operator or the administrator.")
        @Nullable
        String node;

        @Option(names = "--cap", description = "Set the zone's cap, as the administrator.")
        boolean cap;

        @Option(
                names = "--tier",
                paramLabel = "TIER",
                description = "Set a lower cap for the tier probation, measured or vouched, as the administrator.")
        @Nullable
        String tier;

        @Option(
                names = "--holdback",
                description =
                        "Set the share of earnings that is held back, as the administrator. Instead of prices, give unvouched=PERCENT, vouched=PERCENT or time=TIME.")
        boolean holdback;
    }

    private final Session session;

    @ArgGroup(multiplicity = "1")
    private Scope scope = new Scope();

    @Parameters(
            arity = "1..*",
            paramLabel = "RESOURCE=DOLLARS",
            description = "The price per unit of cpu, memory, gpu, storage or egress. Other prices are kept.")
    private List<String> entries = new ArrayList<>();

    SetPrices(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        Prices changes = scope.holdback ? Prices.NONE : Prices.parse("The price", String.join(" ", entries));
        try (ApiClient api = session.api()) {
            PriceList list = PriceCommands.require(api);
            if (scope.node != null) {
                setOffer(api, list, scope.node, changes);
            } else if (scope.tier != null) {
                setTier(api, list, scope.tier, changes);
            } else if (scope.holdback) {
                setHoldback(api, list);
            } else {
                String cap = list.cap().with(changes).text();
                store(api, Map.of("cap", cap));
                session.console().done("cap  " + cap);
            }
        }
        return 0;
    }

    private void setOffer(ApiClient api, PriceList list, String name, Prices changes) {
        requireWithin(list.cap(), changes);
        JsonNode node = api.get(ApiPaths.node(name));
        Prices offer = PriceCommands.offerOf(node).with(changes);
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        patch.withObject("/metadata/annotations").put(Prices.ANNOTATION, offer.text());
        api.mergePatch(ApiPaths.node(name), patch);
        session.console()
                .done(name + "  "
                        + list.pricesOf(PriceCommands.tierOf(node), offer).text());
    }

    private void setTier(ApiClient api, PriceList list, String word, Prices changes) {
        TrustTier tier = TrustTier.parse(word)
                .orElseThrow(() -> new StateMeshException(
                        PriceErrors.PRICE,
                        "--tier '" + word + "' is not a trust tier.",
                        List.of("accepted: probation, measured or vouched"),
                        List.of("statemesh prices set --tier measured " + changes.text())));
        requireWithin(list.cap(), changes);
        store(
                api,
                Map.of(
                        PriceList.keyOf(tier),
                        list.tiers()
                                .getOrDefault(tier, Prices.NONE)
                                .with(changes)
                                .text()));
        session.console()
                .done("tier/" + word + "  " + list.capOf(tier).with(changes).text());
    }

    private void setHoldback(ApiClient api, PriceList list) {
        HoldbackTerms terms = list.holdback();
        for (String entry : entries) {
            terms = HoldbackEntries.with(terms, entry);
        }
        store(api, terms.data());
        session.console().done(HoldbackEntries.sentence(terms));
    }

    private static void store(ApiClient api, Map<String, String> data) {
        ObjectNode patch = JsonNodeFactory.instance.objectNode();
        data.forEach(patch.putObject("data")::put);
        api.mergePatch(PriceCommands.PATH, patch);
    }

    private static StateMeshException refused(Prices offer, Meter meter, String problem, String accepted) {
        return new StateMeshException(
                PriceErrors.PRICE,
                "The price " + meter.word() + "=" + offer.dollars(meter) + " is " + problem + ".",
                List.of("accepted: " + accepted + " per " + meter.unit()),
                List.of("statemesh prices list"));
    }

    private static void requireWithin(Prices cap, Prices offer) {
        Prices raised = offer.atLeastFloorOf(cap);
        for (Meter meter : Meter.PRICED) {
            if (offer.of(meter) > cap.of(meter)) {
                throw refused(offer, meter, "above the zone's cap", "at most $" + cap.dollars(meter));
            }
            if (offer.of(meter) < raised.of(meter)) {
                throw refused(offer, meter, "below a quarter of the zone's cap", "at least $" + raised.dollars(meter));
            }
        }
    }
}
