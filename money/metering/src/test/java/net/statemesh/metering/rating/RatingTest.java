// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.rating;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Meter;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.metering.evidence.Allocation;
import net.statemesh.metering.evidence.Claim;
import net.statemesh.metering.evidence.Delivery;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Observation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RatingTest {
    private static final SigningKey KEY = SigningKey.ofText("1".repeat(64));
    private static final Reservation SIZE = Reservation.ofReplica(100, 256L << 20, 0);
    private static final Evidence OBSERVED = Evidence.of(
            Evidence.MASTER,
            1,
            List.of(new Observation(
                    new Allocation(
                            "uid",
                            "shop",
                            "web",
                            "web-a",
                            "node-1",
                            KEY.address().toString(),
                            SIZE,
                            Prices.DEFAULT),
                    0,
                    3600)));

    @Test
    void anHourCostsWhatWasEstimatedHoweverItIsSampled() {
        List<Evidence> evidence = new ArrayList<>(List.of(OBSERVED));
        for (int from = 0; from < 3600; from += 150) {
            evidence.add(claim(KEY, from, from + 150));
        }

        List<ChargeLine> lines =
                Audit.recompute(0, 3600, 250, Disclosure.forNode(KEY.address().toString(), evidence));

        assertThat(lines)
                .isEqualTo(Rating.rate(0, 3600, 250, evidence))
                .extracting(ChargeLine::chargeMicros, ChargeLine::feeMicros)
                .containsExactly(tuple(350L, 8L), tuple(125L, 3L));
        assertThat(Prices.DEFAULT.hourlyMicros(SIZE)).isEqualTo(475);
    }

    @ParameterizedTest
    @ValueSource(ints = {15, 16, 45, 60, 1200, 3600})
    void periodsOfASmallPodCostWhatAnHourDoes(int period) {
        Reservation smallest = Reservation.ofReplica(0, 0, 0);
        Allocation pod = new Allocation("uid", "shop", "web", "web-a", "node-1", "key", smallest, Prices.DEFAULT);
        List<Evidence> evidence = List.of(
                Evidence.of(Evidence.MASTER, 1, List.of(new Observation(pod, 0, 7200))),
                Evidence.of("key", 1, List.of(new Claim("uid", 0, 7200, 0, 0, 0))));

        long total = 0;
        int start = 420 / period * period;
        for (int from = start; from < start + 3600; from += period) {
            List<ChargeLine> lines = Rating.rate(from, from + period, 0, evidence);
            assertThat(lines)
                    .isEqualTo(Audit.replay(from, from + period, 0, Rounding.of(from, from + period), evidence));
            total += lines.stream().mapToLong(ChargeLine::chargeMicros).sum();
        }

        assertThat(total).isEqualTo(Prices.DEFAULT.hourlyMicros(smallest)).isEqualTo(42);
    }

    @Test
    void gatewayTrafficIsChargedForTheZoneAndLeavesTheOperatorsLinesAlone() {
        long gib = 1L << 30;
        Evidence claimed = Evidence.signed(KEY, 0, List.of(new Claim("uid", 0, 60, gib, 0, 4 * gib)));
        Evidence others = Evidence.of(
                Evidence.ROUTER_PREFIX + "a",
                1,
                List.of(
                        new Delivery("shop", "web-a", 0, 60, gib),
                        new Delivery("shop", "web-a" + Delivery.TO_INTERNET, 0, 60, gib)));
        for (long forwardedGib : List.of(2L, 9L)) {
            List<Evidence> evidence = List.of(
                    OBSERVED,
                    claimed,
                    others,
                    Evidence.of(
                            Evidence.ROUTER_PREFIX + "b",
                            1,
                            List.of(new Delivery("shop", "web-a" + Delivery.VIA_GATEWAY, 0, 60, forwardedGib * gib))));
            long chargedGib = Math.min(3, forwardedGib);
            List<ChargeLine> expected = new ArrayList<>(Rating.rate(0, 3600, 250, List.of(OBSERVED, claimed, others)));
            expected.addFirst(new ChargeLine(
                    "shop",
                    "web",
                    "node-1",
                    "",
                    Meter.EGRESS,
                    10_000_000,
                    chargedGib * gib,
                    chargedGib * 10_000,
                    chargedGib * 250));

            assertThat(Rating.rate(0, 3600, 250, evidence))
                    .isEqualTo(expected)
                    .isEqualTo(Audit.recompute(0, 3600, 250, Disclosure.forProjects(Set.of("shop"), evidence)));
        }
    }

    @Test
    void storedRowsOfEarlierGatewaysKeepTheirLine() {
        for (long forwarded : List.of(0L, 700L, 5000L)) {
            List<Evidence> evidence = List.of(
                    OBSERVED,
                    Evidence.signed(KEY, 0, List.of(new Claim("uid", 0, 60, 9000, 0, 1000))),
                    Evidence.of(
                            Evidence.ROUTER_PREFIX + "a",
                            1,
                            List.of(
                                    new Delivery("shop", "web-a", 0, 60, 11),
                                    new Delivery("shop", "web-a" + Delivery.TO_INTERNET, 0, 60, forwarded))));

            assertThat(Rating.rate(0, 3600, 0, evidence))
                    .isEqualTo(Audit.recompute(0, 3600, 0, Disclosure.forProjects(Set.of("shop"), evidence)))
                    .extracting(ChargeLine::meter, ChargeLine::quantity)
                    .contains(tuple(Meter.EGRESS, 11 + Math.min(1000, forwarded)), tuple(Meter.INTERNET, 1000L));
        }
    }

    @Test
    void anotherNodeCannotClaimAPod() {
        assertThat(Rating.rate(0, 3600, 0, List.of(OBSERVED, claim(SigningKey.ofText("2".repeat(64)), 0, 60))))
                .isEmpty();
    }

    @Test
    void otherProjectsLearnNothing() {
        assertThat(Disclosure.forProjects(Set.of("other"), List.of(OBSERVED, claim(KEY, 0, 60))))
                .isEmpty();
    }

    @Test
    void alteredUnsignedAndOversizedRecordsAreRejected() {
        Evidence real = claim(KEY, 0, 60);
        for (Evidence bad : List.of(
                new Evidence(real.source(), 0, 0, 90, claim(KEY, 0, 90).payload(), real.signature()),
                new Evidence(real.source(), 0, 0, 60, real.payload(), ""),
                new Evidence(real.source(), 0, 0, 60, real.payload(), "0".repeat(130)),
                claim(KEY, 0, 3600),
                claim(KEY, 60, 0),
                claim(KEY, Long.MIN_VALUE, 1),
                Evidence.signed(KEY, 0, List.of(new Claim("x".repeat(1 << 20), 0, 1, 0, 0, 0))))) {
            assertThatThrownBy(() -> Audit.recompute(0, 3600, 0, List.of(OBSERVED, bad)))
                    .isInstanceOf(StateMeshException.class)
                    .hasMessageContaining("is not valid");
        }
    }

    private static Evidence claim(SigningKey key, long from, long to) {
        return Evidence.signed(key, from, List.of(new Claim("uid", from, to, 0, 0, 0)));
    }
}
