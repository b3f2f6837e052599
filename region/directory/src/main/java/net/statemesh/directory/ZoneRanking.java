// SPDX-License-Identifier: Apache-2.0
package net.statemesh.directory;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import net.statemesh.api.price.Amounts;
import net.statemesh.api.price.Reservation;

/** Orders zones for a new application: eligible ones first, then the cheapest, then by how many replicas fit. Pure. */
public final class ZoneRanking {
    /** A zone, and why it is eligible or not. */
    public record Candidate(String zone, boolean eligible, long hourlyMicros, long fitting, String reason) {}

    private ZoneRanking() {}

    /** {@code obstacles} holds, by zone, why this user cannot deploy there. */
    public static List<Candidate> rank(
            List<ZoneView> zones, Capacity.Size replica, int replicas, Map<String, String> obstacles) {
        return rank(zones, replica, replica, replicas, obstacles);
    }

    /** Ranks the zones for replicas that reserve {@code replica} on a node, and pay for {@code charged}. */
    public static List<Candidate> rank(
            List<ZoneView> zones,
            Capacity.Size replica,
            Capacity.Size charged,
            int replicas,
            Map<String, String> obstacles) {
        return zones.stream()
                .map(zone -> assess(zone, replica, charged, replicas, obstacles))
                .sorted(Comparator.comparing((Candidate each) -> !each.eligible)
                        .thenComparingLong(Candidate::hourlyMicros)
                        .thenComparingLong(each -> -each.fitting)
                        .thenComparing(Candidate::zone))
                .toList();
    }

    private static Candidate assess(
            ZoneView zone, Capacity.Size replica, Capacity.Size charged, int replicas, Map<String, String> obstacles) {
        if (zone.report().isEmpty() || !zone.problem().isEmpty()) {
            return rejected(zone, zone.problem().isEmpty() ? "it is " + zone.status() : zone.problem());
        }
        String obstacle = obstacles.get(zone.name());
        if (obstacle != null) {
            return rejected(zone, obstacle);
        }
        ZoneReport report = zone.report().orElseThrow();
        long fitting = report.capacity().fitting(replica);
        if (fitting < Math.max(1, replicas)) {
            return rejected(zone, "only " + fitting + " of " + replicas + " replicas fit");
        }
        try {
            long micros = report.priceList()
                    .hourlyMicros(Reservation.ofReplica(charged.cpuMillis(), charged.memoryBytes(), 0)
                            .times(replicas));
            String price = report.prices().isEmpty()
                    ? "it does not bill"
                    : "it costs at most " + Amounts.format(micros) + " per hour";
            return new Candidate(zone.name(), true, micros, fitting, price + ", and " + fitting + " such replicas fit");
        } catch (ArithmeticException _) {
            return rejected(zone, "its price is too large to compute");
        }
    }

    private static Candidate rejected(ZoneView zone, String reason) {
        return new Candidate(zone.name(), false, 0, 0, reason);
    }
}
