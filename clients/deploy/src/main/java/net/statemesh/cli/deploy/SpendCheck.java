// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.cli.application.Applications;
import net.statemesh.cli.application.Statuses;
import net.statemesh.cli.billing.CostEstimate;
import net.statemesh.cli.operation.DeployListener;

/**
 * Refuses a deploy that raises the cost beyond its project's spend limit, before anything is written. Low funds or an
 * unreadable account cause only a warning, and a paused project is not checked.
 */
record SpendCheck(Applications applications, DeployListener listener) {
    /**
     * @param wanted the Applications as they would be stored; the stream is consumed only if the project is billed
     * @param removed the names of the applications that the deploy deletes
     */
    void require(NewStores stores, Stream<? extends JsonNode> wanted, Set<String> removed) {
        CostEstimate cost = stores.cost();
        if (!cost.knowsFunds() && !cost.failedToReadFunds()) {
            return;
        }
        List<? extends JsonNode> after = wanted.toList();
        Stream<JsonNode> before = Stream.concat(
                        after.stream().map(object -> object.at("/metadata/name").asText()), removed.stream())
                .flatMap(name -> applications.byName(name).stream());
        cost.admit(
                        before.map(Statuses::spec).toList(),
                        Stream.concat(after.stream(), stores.asApplications())
                                .map(Statuses::spec)
                                .toList())
                .ifPresent(warning -> listener.progress("  ! " + warning));
    }
}
