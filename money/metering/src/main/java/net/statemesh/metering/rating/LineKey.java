// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.rating;

import net.statemesh.api.price.Meter;
import net.statemesh.metering.evidence.Allocation;

/** Identifies the line to which a quantity is added. */
record LineKey(String project, String workload, String node, String nodeKey, Meter meter, long priceNanos) {
    static LineKey of(Allocation of, Meter meter) {
        return new LineKey(
                of.project(),
                of.workload(),
                of.node(),
                of.nodeKey(),
                meter,
                of.prices().of(meter));
    }

    ChargeLine line(long quantity, long chargeMicros, long feeMicros) {
        return new ChargeLine(project, workload, node, nodeKey, meter, priceNanos, quantity, chargeMicros, feeMicros);
    }
}
