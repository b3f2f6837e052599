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

    /** The zone earns this line, because an operator can send through a gateway as any pod on its node. */
    static LineKey ofGateways(Allocation of) {
        return new LineKey(
                of.project(),
                of.workload(),
                of.node(),
                "",
                Meter.EGRESS,
                of.prices().of(Meter.EGRESS));
    }

    ChargeLine line(long quantity, long chargeMicros, long feeMicros) {
        return new ChargeLine(project, workload, node, nodeKey, meter, priceNanos, quantity, chargeMicros, feeMicros);
    }
}
