// SPDX-License-Identifier: Apache-2.0
package net.statemesh.health.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import net.statemesh.simulator.Seeds;
import net.statemesh.simulator.Weather;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three nodes with 1 % loss. A NAT change cuts a node off from all others for 1.3 s. */
@Tag("simulation")
class WanTest {
    private static final int NODES = 3;
    private static final int NAT_CHANGE_MILLIS = 1_300;
    private static final int QUARTER_HOUR_MILLIS = 900_000;
    private static final Weather LAN = Weather.delays(0, 1).loss(10);

    @ParameterizedTest(name = "{0} ms in each direction")
    @ValueSource(ints = {20, 40, 150})
    void natChangesDeclareNoNodeDead(int delayMillis) {
        assertThat(run(wan(delayMillis), QUARTER_HOUR_MILLIS, natChanges()))
                .allSatisfy(run -> assertThat(run.verdicts()).isZero());
    }

    /** This shows that the measured delay is what prevents the verdicts. */
    @Test
    void theSameInterruptionsAreDeathsOnALan() {
        assertThat(run(LAN, QUARTER_HOUR_MILLIS, natChanges()))
                .allSatisfy(run -> assertThat(run.verdicts()).isPositive());
    }

    @Test
    void powerLossIsDetectedOnBothNetworks() {
        List<Scenario.Fault> loss = List.of(new Scenario.Fault.PowerLoss(2, 15_000, 40_000));

        assertThat(run(LAN, 40_000, loss))
                .allSatisfy(run -> assertThat(run.slowestMillis()).isBetween(1, 1_500));
        assertThat(run(wan(40), 40_000, loss))
                .allSatisfy(run -> assertThat(run.slowestMillis()).isBetween(1, 3_200));
    }

    private static Weather wan(int delayMillis) {
        return Weather.delays(delayMillis - 5, delayMillis + 5).spikes(5, 100).loss(10);
    }

    /** The odd period moves the changes across all phases of the heartbeats. */
    private static List<Scenario.Fault> natChanges() {
        return IntStream.iterate(
                        World.WARM_UP_MILLIS, at -> at < QUARTER_HOUR_MILLIS - 2 * World.CALM_MILLIS, at -> at + 10_037)
                .<Scenario.Fault>mapToObj(
                        at -> new Scenario.Fault.Partition(List.of(1 + at % NODES), at, at + NAT_CHANGE_MILLIS))
                .toList();
    }

    private static List<Ending.Statistics> run(Weather weather, int durationMillis, List<Scenario.Fault> faults) {
        return LongStream.rangeClosed(1, Seeds.count(20))
                .mapToObj(seed -> {
                    Ending ending = World.run(new Scenario(seed, NODES, NODES, true, weather, durationMillis, faults));
                    assertThat(ending).isInstanceOf(Ending.Held.class);
                    return ((Ending.Held) ending).statistics();
                })
                .toList();
    }
}
