// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.operation.deletion;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.billing.CostEstimate;
import net.statemesh.cli.billing.StorePart;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.operation.OperationPlan;
import net.statemesh.cli.store.VolumeView;

/** Says what stores cost after a deletion. It says nothing in a zone without billing. */
final class Charges {
    private final CostEstimate estimate;

    Charges(ApiClient api, String project) {
        estimate = new CostEstimate(api, project);
    }

    static List<StorePart> partsOf(VolumeView volume) {
        return StorePart.of(volume.claim().<ObjectNode>deepCopy().put("kind", "PersistentVolumeClaim"));
    }

    /** @param subject begins the sentence, such as "The volume 'data'" */
    void continueFor(String subject, List<StorePart> parts, OperationPlan.Builder plan) {
        hourly(parts)
                .ifPresent(price -> plan.costs(subject + " costs " + price
                        + (parts.contains(StorePart.OBJECT_SERVER)
                                ? ", with the object server that the project's buckets share,"
                                : "")
                        + " until you delete it."));
    }

    /** The object server is left out, because other stores can still need it. */
    void endFor(List<StorePart> parts, OperationPlan.Builder plan) {
        hourly(parts.stream()
                        .filter(part -> !part.equals(StorePart.OBJECT_SERVER))
                        .toList())
                .ifPresent(price -> plan.costs("The charge of " + price + " ends."));
    }

    private Optional<String> hourly(List<StorePart> parts) {
        return Optional.ofNullable(estimate.hourlyMicros(parts))
                .filter(micros -> micros > 0)
                .map(micros -> "up to " + Amounts.format(micros) + " per hour");
    }
}
