// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.rating;

import static net.statemesh.metering.rating.SimulatedZone.END;
import static net.statemesh.metering.rating.SimulatedZone.START;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import net.statemesh.api.price.Meter;
import net.statemesh.api.price.Prices;
import net.statemesh.metering.evidence.Allocation;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Observation;
import net.statemesh.simulator.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("property")
class HistoriesTest {
    @Test
    void chargesAddUpInEveryHistory() {
        // A quick run checks a hundredth, because the histories take minutes.
        int count = Seeds.count(Seeds.count(10_000));
        for (int seed = 0; seed < count; seed++) {
            try {
                check(new Random(seed), seed % 2 == 1);
            } catch (AssertionError e) {
                throw new AssertionError("seed " + seed, e);
            }
        }
    }

    private static void check(Random random, boolean faulty) {
        SimulatedZone zone = new SimulatedZone(random, faulty);
        List<Evidence> arrived = new ArrayList<>(zone.evidence);
        if (faulty) {
            arrived.removeIf(_ -> random.nextInt(8) == 0);
            arrived.addAll(zone.lies);
        }
        List<Evidence> repeated = new ArrayList<>(arrived);
        arrived.stream().filter(_ -> random.nextInt(4) == 0).forEach(repeated::add);
        Collections.shuffle(repeated, random);
        int fee = random.nextInt(2000);
        long boundary = random.nextLong(START + 1, END);

        List<ChargeLine> lines = new ArrayList<>(close(START, boundary, fee, repeated, arrived));
        List<ChargeLine> second = close(boundary, END, fee, repeated, arrived);
        lines.addAll(second);

        Map<List<String>, Long> seconds = seconds(zone, lines);
        assertAtMost(seconds, zone.believed);
        if (!faulty) {
            assertThat(seconds).isEqualTo(zone.ran);
        }
        assertAtMost(
                lines.stream()
                        .filter(line -> line.meter() == Meter.EGRESS)
                        .collect(Collectors.toMap(ChargeLine::workload, ChargeLine::quantity, Long::sum)),
                zone.deliveredBytes);
        assertThat(lines)
                .as("the prices at deploy are a ceiling")
                .allMatch(line -> line.priceNanos() <= Prices.DEFAULT.of(line.meter()));
        assertFailoversKeepPrices(zone);

        List<Evidence> punctual = repeated.subList(0, repeated.size() / 2);
        assertAtMost(seconds(zone, close(START, END, fee, punctual, punctual)), seconds);
        assertThat(Audit.replay(
                        boundary, END, fee, Rounding.of(boundary, END), Disclosure.forProjects(Set.of("db"), arrived)))
                .isEqualTo(second.stream()
                        .filter(line -> line.project().equals("db"))
                        .toList());
    }

    private static void assertFailoversKeepPrices(SimulatedZone zone) {
        Map<String, List<Prices>> prices = zone.evidence.stream()
                .flatMap(batch -> batch.observations().stream())
                .map(Observation::allocation)
                .collect(Collectors.groupingBy(
                        Allocation::id, Collectors.mapping(Allocation::prices, Collectors.toList())));
        zone.failovers.forEach((failed, replacement) -> prices.getOrDefault(failed, List.of())
                .forEach(before -> assertThat(prices.getOrDefault(replacement, List.of()))
                        .as("the prices after the failure of %s", failed)
                        .allMatch(after -> after.min(before).equals(after))));
    }

    private static List<ChargeLine> close(long from, long to, int fee, List<Evidence> rated, List<Evidence> audited) {
        List<ChargeLine> lines = Rating.rate(from, to, fee, rated);
        List<ChargeLine> replayed = Audit.replay(from, to, fee, Rounding.of(from, to), audited);
        assertThat(lines).isEqualTo(replayed).allMatch(line -> line.feeMicros() >= 0 && line.operatorMicros() >= 0);
        assertThat(lines.stream()
                        .mapToLong(line -> line.operatorMicros() + line.feeMicros())
                        .sum())
                .isEqualTo(replayed.stream().mapToLong(ChargeLine::chargeMicros).sum());
        return lines;
    }

    private static Map<List<String>, Long> seconds(SimulatedZone zone, List<ChargeLine> lines) {
        return lines.stream()
                .filter(line -> line.meter() == Meter.CPU || line.meter() == Meter.STORAGE)
                .collect(Collectors.toMap(
                        line -> List.of(line.workload(), line.node()),
                        line -> line.quantity()
                                / Objects.requireNonNull(zone.workloads.get(line.workload()))
                                        .size()
                                        .size(line.meter()),
                        Long::sum));
    }

    private static <K> void assertAtMost(Map<K, Long> actual, Map<K, Long> limits) {
        actual.forEach(
                (key, value) -> assertThat(value).as("%s", key).isLessThanOrEqualTo(limits.getOrDefault(key, 0L)));
    }
}
