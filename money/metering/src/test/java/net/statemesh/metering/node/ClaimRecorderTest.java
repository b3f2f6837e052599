// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import net.statemesh.api.price.Meter;
import net.statemesh.api.price.Prices;
import net.statemesh.api.price.Reservation;
import net.statemesh.metering.evidence.Allocation;
import net.statemesh.metering.evidence.Claim;
import net.statemesh.metering.evidence.Delivery;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Observation;
import net.statemesh.metering.rating.ChargeLine;
import net.statemesh.metering.rating.Rating;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimRecorderTest {
    private static final long EDGE = 3600;
    private static final long BYTES = 2_000_000;
    private static final Allocation POD =
            new Allocation("uid", "shop", "web", "web-a", "node-1", "key", Reservation.NONE, Prices.DEFAULT);

    /** The node and the router each count the download in a second that is given relative to the edge. */
    @ParameterizedTest
    @CsvSource({
        "60, 1, 1, 1",
        "60, 1, -1, 0",
        "60, 1, 0, -1",
        "60, 1, 1, -1",
        "60, 1, -10, 5",
        "60, 7, -1, 0",
        "60, 7, 0, -1",
        "15, 1, 0, -1",
        "15, 1, -9, 1",
        "15, 7, -1, 0",
        "45, 1, 47, 47",
        "3600, 1, 3, 3"
    })
    void downloadAtTheEdgeOfAPeriodIsChargedExactlyOnce(int period, int step, int sentAt, int deliveredAt) {
        List<Evidence> evidence = List.of(
                Evidence.of("key", 1, claims(period, step, sentAt)),
                Evidence.of(Evidence.MASTER, 1, List.of(new Observation(POD, 0, 2 * EDGE))),
                Evidence.of(
                        "router-1",
                        1,
                        List.of(new Delivery("shop", "web-a", EDGE + deliveredAt, EDGE + deliveredAt + 1, BYTES))));

        List<ChargeLine> lines = new ArrayList<>();
        for (long from = EDGE - period; from < EDGE + 100; from += period) {
            lines.addAll(Rating.rate(from, from + period, 0, evidence));
        }

        assertThat(total(lines, Meter.EGRESS)).isEqualTo(BYTES);
        assertThat(total(lines, Meter.INTERNET)).isEqualTo(BYTES);
    }

    @Test
    void claimsAreSplitOnlyAtTheEdgeAndEarlierBytesStayInTheirPeriod() {
        assertThat(claims(3600, 1, -11))
                .filteredOn(claim -> claim.subject().equals("uid"))
                .containsExactly(
                        new Claim("uid", EDGE - 100, EDGE, BYTES, 0, BYTES),
                        new Claim("uid", EDGE, EDGE + 100, 0, 0, 0));
    }

    private static List<Claim> claims(int period, int step, int sentAt) {
        ClaimRecorder recorder = new ClaimRecorder();
        recorder.periodSeconds(period);
        List<Claim> claims = new ArrayList<>();
        for (long now = EDGE - 100; now <= EDGE + 100; now += step) {
            long sent = now > EDGE + sentAt ? BYTES : 0;
            claims.addAll(recorder.sample(now, Map.of("uid", new SentBytes(sent, 0, sent))));
        }
        claims.addAll(recorder.seal());
        return claims;
    }

    private static long total(List<ChargeLine> lines, Meter meter) {
        return lines.stream()
                .filter(line -> line.meter() == meter)
                .mapToLong(ChargeLine::quantity)
                .sum();
    }
}
