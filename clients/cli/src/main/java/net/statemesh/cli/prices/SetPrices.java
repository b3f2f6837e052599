// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.prices;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Meter;
import net.statemesh.api.price.PriceErrors;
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
            "  statemesh prices set --cap egress=0.02"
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
        Prices changes = Prices.parse("The price", String.join(" ", entries));
        try (ApiClient api = session.api()) {
            Prices cap = PriceCommands.require(api).cap();
            ObjectNode patch = JsonNodeFactory.instance.objectNode();
            if (scope.node == null) {
                patch.putObject("data").put("cap", cap.with(changes).text());
                api.mergePatch(PriceCommands.PATH, patch);
                session.console().done("cap  " + cap.with(changes).text());
            } else {
                requireWithin(cap, changes);
                String path = ApiPaths.node(scope.node);
                Prices offer = PriceCommands.offerOf(api.get(path)).with(changes);
                patch.withObject("/metadata/annotations").put(Prices.ANNOTATION, offer.text());
                api.mergePatch(path, patch);
                session.console()
                        .done(scope.node + "  "
                                + cap.min(offer.atLeastFloorOf(cap)).text());
            }
        }
        return 0;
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
