// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import net.statemesh.cli.Session;
import net.statemesh.cli.output.Listing;
import net.statemesh.cli.output.Listing.Column;
import net.statemesh.cli.output.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code chain validators}. */
@Command(mixinStandardHelpOptions = true)
final class ListValidators implements Callable<Integer> {
    private final Session session;

    @Mixin
    private final ChainOption chain = new ChainOption();

    @Mixin
    private final OutputOption output = new OutputOption();

    ListValidators(Session session) {
        this.session = session;
    }

    @Override
    public Integer call() {
        List<JsonNode> validators = new ArrayList<>();
        chain.client(session).call("statemesh_status").path("validators").forEach(validators::add);
        double total = validators.stream()
                .mapToDouble(each -> each.path("weight").asDouble())
                .sum();
        new Listing<JsonNode>(
                        List.of(
                                Column.of("ID", each -> each.path("id").asText()),
                                Column.of("SIGNER", each -> each.path("signer").asText()),
                                Column.of(
                                        "VOTE",
                                        each -> String.format(
                                                Locale.ROOT,
                                                "%.1f %%",
                                                100 * each.path("weight").asDouble() / total))),
                        each -> each.path("signer").asText(),
                        each -> each)
                .print(validators, output.format(), session.console(), "The chain has no validators.");
        return 0;
    }
}
