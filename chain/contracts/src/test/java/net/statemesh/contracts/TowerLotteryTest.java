// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import static net.statemesh.contracts.TowerWorld.ZONE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Elections in a full zone. The randomness is a fixed sequence, so the frequencies are the same in every run. */
class TowerLotteryTest {
    @Test
    void higherTowersWinMoreOftenNewcomersWinTooAndTheOddsPredictBoth() {
        TowerWorld world = new TowerWorld(TowerWorld.rules(0, 2)).believingAllProofs();
        world.register(1, 2);
        world.slots(400, 1, 2);
        world.endEpoch();
        world.register(3, 4);
        world.slots(3, 1, 2, 3, 4);
        world.endEpoch();
        double[] predicted = new double[4];
        double[] won = new double[4];

        for (int epoch = 0; epoch < 150; epoch++) {
            List<String> before = world.elected(ZONE);
            world.slots(2, 1, 2, 3, 4);
            List<Tower> towers = world.views.towersIn(ZONE);
            List<Double> odds = ElectionOdds.of(
                    towers.stream()
                            .map(tower -> new ElectionOdds.Candidate(tower.height(), before.contains(tower.node())))
                            .toList(),
                    towers.getFirst().judgement().height(),
                    2);
            world.endEpoch();
            List<String> after = world.elected(ZONE);
            assertThat(after).hasSize(2).containsAnyElementsOf(before);
            for (int i = 0; i < 4; i++) {
                predicted[i] += odds.get(i);
                won[i] += after.contains(towers.get(i).node()) ? 1 : 0;
            }
        }

        assertThat(won).as("within 2.5 standard deviations").containsExactly(predicted, within(15.0));
        assertThat(Math.min(won[0], won[1])).isGreaterThan(1.5 * Math.max(won[2], won[3]));
        assertThat(Math.min(won[2], won[3])).isGreaterThan(25);
    }

    @Test
    void crowdOfNewcomersDisplacesATenthOfTheSetPerEpoch() {
        TowerWorld world = new TowerWorld(TowerWorld.rules(0, 20)).believingAllProofs();
        int[] all = IntStream.rangeClosed(1, 50).toArray();
        world.register(all);
        world.slots(3, all);
        world.endEpoch();

        for (int epoch = 0; epoch < 3; epoch++) {
            List<String> before = world.elected(ZONE);
            world.slots(2, all);
            world.endEpoch();
            assertThat(world.elected(ZONE))
                    .hasSize(20)
                    .filteredOn(before::contains)
                    .hasSize(18);
        }
    }
}
