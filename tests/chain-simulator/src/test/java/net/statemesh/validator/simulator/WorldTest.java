// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.LongStream;
import net.statemesh.simulator.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("simulation")
class WorldTest {
    private static final int SEEDS = Seeds.count(100);

    static LongStream seeds() {
        return LongStream.rangeClosed(1, SEEDS);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void honestNodesHaveTheSameBlocksAndGoOn(long seed) {
        assertThat(World.run(seed).violation()).isEmpty();
    }

    @Test
    void theSameSeedDoesTheSameStepByStep() {
        for (long seed = 1; seed <= 5; seed++) {
            assertThat(World.run(seed)).isEqualTo(World.run(seed));
        }
    }

    @Test
    void seedsCoverTheMistakesOfOperators() {
        String summaries = LongStream.rangeClosed(1, 5)
                .mapToObj(seed -> World.run(seed).summary())
                .collect(Collectors.joining());

        assertThat(summaries)
                .contains("restored backups", "empty stores", "absent signers", "wrong clocks", "late upgrades");
    }
}
