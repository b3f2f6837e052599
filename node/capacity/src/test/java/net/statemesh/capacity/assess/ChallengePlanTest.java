// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.assess;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import net.statemesh.api.node.NodeStanding;
import net.statemesh.api.node.NodeStanding.Capacity;
import net.statemesh.api.node.OpenTerms;
import net.statemesh.capacity.proof.ChallengeCost;
import net.statemesh.capacity.proof.ProverPod;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChallengePlanTest {
    private static final long CORE_SPEED = OpenTerms.DEFAULT.coreSpeed();

    private final Random random = new Random(1);

    @ParameterizedTest
    @CsvSource({"1, 1, 2Gi, 3000, 6", "20m, 0, 1Gi, 2667, 7", "3950m, 0, 0, 52, 0", "3950m, 8, 7Ei, 52, 0"})
    void headroomIsWhatCustomersCannotTake(String request, String limit, String memory, long cpuMillis, long gib) {
        assertThat(Headroom.of(
                        new Capacity(4000, 8L << 30, 0, 0), List.of(TestView.customer("a", request, limit, memory))))
                .isEqualTo(new Capacity(cpuMillis, gib << 30, 0, 0));
    }

    @Test
    void proverFitsInTheReservedMemoryOfAFullNode() {
        Capacity asked = ChallengePlan.ask(
                NodeStanding.NEW,
                new Capacity(64_000, 8L << 30, 0, 0),
                new Capacity(60_000, 0, 0, 0),
                CORE_SPEED,
                random);

        assertThat(ProverPod.memoryBytes(asked, CORE_SPEED)).isLessThanOrEqualTo(NodeStanding.CHALLENGE_MEMORY_BYTES);
    }

    @ParameterizedTest
    @CsvSource({"250, 1", "2000, 4", "4000, 64", "16000, 64"})
    void challengesUseAtMostOnePercentOfAnEmptyNode(long cpuMillis, long gib) {
        Capacity offer = new Capacity(cpuMillis, gib << 30, 1L << 40, 0);
        Assessment node = Assessment.NEW;
        double used = 0;
        double seconds = 0;
        for (int i = 0; i < 5000; i++) {
            Capacity asked = ChallengePlan.ask(node.standing(), offer, offer, CORE_SPEED, random);
            node = new Judge(2).challenged(node, offer, new Judge.Evidence(0, asked, asked, 0, ""));
            used += ChallengeCost.cpuSeconds(asked);
            seconds += ChallengePlan.delay(random)
                    * ChallengePlan.interval(OpenTerms.DEFAULT, offer, asked).toSeconds();
        }

        assertThat(used / seconds / (cpuMillis / 1000.0)).isLessThanOrEqualTo(0.01);
        assertThat(node.standing().proven().memoryBytes()).isEqualTo(offer.memoryBytes());
    }
}
