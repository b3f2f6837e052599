// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import io.fabric8.kubernetes.api.model.Node;
import net.statemesh.api.ObjectMetadata;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;

/** Compares a node's offer and its tier's prices with the zone's price cap. */
final class Discount {
    private static final Reservation REFERENCE = Reservation.ofReplica(1000, 2L << 30, 0);

    private Discount() {}

    /** The share of the cost of one vCPU with 2 GiB that the offer saves, from 0 to 1. */
    static double of(Node node, PriceList prices) {
        Prices cap = prices.cap();
        Prices offer = prices.offerOf(TrustTier.of(node), Prices.offeredBy(ObjectMetadata.annotations(node)));
        long full = offer.equals(Prices.NONE) ? 0 : cap.hourlyMicros(REFERENCE);
        return full == 0 ? 0 : 1 - (double) cap.min(offer).hourlyMicros(REFERENCE) / full;
    }
}
