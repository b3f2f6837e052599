// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.autoscale;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.LongStream;
import net.statemesh.api.application.Autoscaling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code -Dstatemesh.seed=N} plays one seed again. */
@Tag("simulation")
class ScalerSimulationTest {
    private static final int TARGET = 5;
    private static final int MOST = 12;

    static LongStream seeds() {
        Long given = Long.getLong("statemesh.seed");
        return given == null ? LongStream.rangeClosed(1, 20) : LongStream.of(given);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void countKeepsItsPromisesWhateverLoadAndMastersDo(long seed) {
        Random random = new Random(seed);
        int calm = random.nextInt(10, 300);
        int idle = random.nextInt(10, 300);
        int least = random.nextInt(4) == 0 ? 2 : 0;
        PlayedLoad load = new PlayedLoad(
                new Autoscaling(least, MOST, TARGET, null, null, calm, idle), 2, random.nextInt(1, 4), seed);
        int ledSince = 0;
        for (int phase = 0; phase < 20; phase++) {
            if (random.nextInt(4) == 0) {
                int away = random.nextInt(30);
                load.loseMaster(away);
                ledSince = load.second + away;
            }
            double perSecond = random.nextInt(3) == 0 ? 0 : Math.pow(10, random.nextDouble(-2, 2));
            int seconds = random.nextInt(5, 500);
            for (int i = 0; i < seconds; i++) {
                int before = load.replicas;
                load.run(1, perSecond);
                assertThat(load.replicas).isBetween(least, MOST);
                if (load.second >= ledSince && load.replicas == 0) {
                    assertThat(load.second - load.lastRequestSecond)
                            .as("without a replica only while nobody asks")
                            .isGreaterThanOrEqualTo(idle);
                }
                if (load.replicas < before) {
                    assertThat(load.second - ledSince)
                            .as("watched for a whole window")
                            .isGreaterThanOrEqualTo((load.replicas == 0 ? idle : calm) - 1);
                }
            }
            if (seconds >= 90 && perSecond >= TARGET) {
                assertThat((double) load.replicas * TARGET)
                        .as("enough for the load")
                        .isGreaterThanOrEqualTo(0.75 * Math.min(perSecond, MOST * TARGET));
            }
        }
        int raisedAt = -calm;
        for (PlayedLoad.Change change : load.changes) {
            assertThat(change.why()).isNotBlank();
            if (change.to() > change.from()) {
                raisedAt = change.second();
            } else if (change.to() > 0) {
                assertThat(change.second() - raisedAt)
                        .as("calm after more were needed")
                        .isGreaterThanOrEqualTo(calm);
            }
        }
        assertThat(load.run(600, 0).replicas).isEqualTo(least);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void steadyLoadOfAnyHeightSettles(long seed) {
        double perSecond = 10 + 2.5 * Math.floorMod(seed, 24);
        PlayedLoad load =
                new PlayedLoad(new Autoscaling(1, 100, 10, null, null, null, null), 1, 2, seed).run(600, perSecond);
        load.changes.clear();

        load.run(3600, perSecond);

        assertThat(load.changes).as("changes in an hour").hasSizeLessThanOrEqualTo(4);
        assertThat(load.replicas * 10.0).isBetween(0.9 * perSecond, 1.2 * perSecond + 10);
    }
}
