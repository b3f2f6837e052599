// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.rating;

import java.util.Comparator;
import net.statemesh.api.price.Meter;

/**
 * What one workload owes for one resource on one node, at one price, in one billing period.
 *
 * @param nodeKey the key of the node that earns the line, or empty if the zone earns it
 * @param quantity in the whole units that {@link Meter} describes
 * @param feeMicros the network's share of {@code chargeMicros}
 */
public record ChargeLine(
        String project,
        String workload,
        String node,
        String nodeKey,
        Meter meter,
        long priceNanos,
        long quantity,
        long chargeMicros,
        long feeMicros) {
    static final Comparator<ChargeLine> ORDER = Comparator.comparing(ChargeLine::project)
            .thenComparing(ChargeLine::workload)
            .thenComparing(ChargeLine::node)
            .thenComparing(ChargeLine::nodeKey)
            .thenComparing(ChargeLine::meter)
            .thenComparingLong(ChargeLine::priceNanos);

    public long operatorMicros() {
        return chargeMicros - feeMicros;
    }
}
