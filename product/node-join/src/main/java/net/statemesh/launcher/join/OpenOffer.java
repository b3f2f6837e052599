// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import static net.statemesh.api.price.Amounts.format;

import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import net.statemesh.api.Quantities;
import net.statemesh.api.node.OpenTerms;
import net.statemesh.api.node.TrustTier;
import net.statemesh.api.price.PriceList;
import net.statemesh.api.price.Reservation;
import net.statemesh.cli.output.Ages;
import net.statemesh.client.Amounts;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.protocol.Allocatable;
import net.statemesh.join.protocol.Messages;

/** What a machine offers to an open zone, and what its operator can expect in return. Pure. */
record OpenOffer(Messages.Terms zone, Allocatable size) {
    private static final long DAYS = 30;
    private static final long MIN_CPU_MILLIS = 100;

    /** @param speed measures this machine's cores; it is not used if the operator has chosen the CPU */
    static OpenOffer of(Messages.Terms zone, Allocatable available, Allocatable limit, LongSupplier speed) {
        OpenTerms terms = zone.terms();
        long cpuMillis = available.cpuMillis();
        if (limit.cpuMillis() == Allocatable.LARGEST.cpuMillis()) {
            cpuMillis = cpuMillis * Math.min(speed.getAsLong(), terms.coreSpeed()) / terms.coreSpeed();
        }
        if (cpuMillis < MIN_CPU_MILLIS) {
            throw EnrollmentErrors.error(
                    JoinErrors.MACHINE_LACKS,
                    "this machine can prove " + cpuMillis + "m CPU to the zone; a node needs at least " + MIN_CPU_MILLIS
                            + "m.",
                    "use a faster machine");
        }
        return new OpenOffer(
                zone,
                new Allocatable(cpuMillis, available.memoryBytes())
                        .limitedTo(limit)
                        .limitedTo(new Allocatable(terms.cpuMillis(), terms.memoryBytes())));
    }

    /** Passes a label and a text for each of the terms. */
    void describe(BigInteger rewardWei, int slotSeconds, BiConsumer<String, String> line) {
        OpenTerms terms = zone.terms();
        line.accept(
                "offer",
                Quantities.ofCpuMillis(size.cpuMillis()) + " CPU and " + (size.memoryBytes() >> 20)
                        + " MiB; the zone grants what the machine proves");
        line.accept("bond", Amounts.text(terms.bondWei()) + ", which is never slashed, and is returned when you leave");
        line.accept(
                "probation",
                "until it passes " + terms.probationChallenges() + " challenges in a row, about one every "
                        + Ages.of(terms.challengeInterval()));
        line.accept(
                "rewards",
                "at the current rate, up to "
                        + Amounts.text(rewardWei.multiply(
                                BigInteger.valueOf(Duration.ofDays(DAYS).toSeconds() / slotSeconds)))
                        + " in " + DAYS + " days before gas, while it is ready and passes its challenges");
        if (zone.prices().isEmpty()) {
            line.accept("earnings", "none from customers, because the zone has no billing");
            return;
        }
        PriceList prices = PriceList.of(zone.prices());
        long percent = Math.clamp((long) (100 * zone.utilization().ofUnvouched()), 0, 100);
        line.accept(
                "demand",
                "customers reserve " + percent
                        + "% of the zone's unvouched nodes; work also needs an election, and is not guaranteed");
        for (TrustTier tier : List.of(TrustTier.PROBATION, TrustTier.MEASURED)) {
            long full = fullMicros(prices, tier);
            line.accept(
                    "earnings",
                    "in the tier " + tier.word() + ", about " + format(full * percent / 100) + " in " + DAYS
                            + " days at that demand, and " + format(full) + " if fully reserved");
        }
        line.accept(
                "holdback",
                prices.holdback().percent(TrustTier.PROBATION) + "% of earnings for "
                        + prices.holdback().time()
                        + "; customers are repaid from it after failed challenges or unannounced downtime");
    }

    private long fullMicros(PriceList prices, TrustTier tier) {
        long hourly =
                prices.capOf(tier).hourlyMicros(new Reservation(size.cpuMillis(), size.memoryBytes() >> 20, 0, 0));
        return hourly
                * (PriceList.BASIS_POINTS - prices.feeBasisPoints())
                / PriceList.BASIS_POINTS
                * Duration.ofDays(DAYS).toHours();
    }
}
