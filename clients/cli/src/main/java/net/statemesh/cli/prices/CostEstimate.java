// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.prices;

import java.util.Optional;
import net.statemesh.api.Quantities;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Amounts;
import net.statemesh.api.price.Meter;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.cli.client.ApiClient;
import org.jspecify.annotations.Nullable;

/** Prices applications at the zone's cap, which no node can exceed. A deploy goes on without an estimate if that is unavailable. */
public final class CostEstimate {
    /** The most that the built-in storage classes keep. */
    private static final int VOLUME_REPLICAS = 3;

    private final Optional<Prices> cap;

    public CostEstimate(ApiClient api) {
        cap = capOf(api);
    }

    /** The highest hourly cost without traffic, or null in a zone without billing. */
    public @Nullable Long hourlyMicros(ApplicationSpec spec) {
        return cap.map(prices -> prices.hourlyMicros(reservation(spec))).orElse(null);
    }

    /** The line for the plan of a deploy. */
    public Optional<String> line(ApplicationSpec spec) {
        return cap.map(prices -> "Cost: at most " + Amounts.format(prices.hourlyMicros(reservation(spec)))
                + " per hour, plus $" + prices.dollars(Meter.EGRESS) + " per GiB sent to clients.");
    }

    private static Reservation reservation(ApplicationSpec spec) {
        int replicas = spec.autoscaling() == null
                ? spec.replicas()
                : spec.autoscaling().maxReplicas();
        return spec.volumes().stream()
                .filter(volume -> volume.size() != null)
                .map(volume -> Reservation.ofStorage(Math.clamp(
                                Quantities.bytes(volume.size()), VolumeNames.MIN_BYTES, VolumeNames.MAX_BYTES))
                        .times(VOLUME_REPLICAS))
                .reduce(Reservation.perReplica(spec).times(spec.stopped() ? 0 : replicas), Reservation::plus);
    }

    private static Optional<Prices> capOf(ApiClient api) {
        try {
            return PriceCommands.find(api).map(PriceList::cap);
        } catch (StateMeshException e) {
            return Optional.empty();
        }
    }
}
