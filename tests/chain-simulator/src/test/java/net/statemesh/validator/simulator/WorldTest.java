// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import net.statemesh.simulator.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("simulation")
@Tag("slow")
class WorldTest {
    private static final int SEEDS = Seeds.count(100);

    /** The tests share their worlds, because each takes about a second before the JVM has compiled the node. */
    private static final Map<Long, World.Ending> ENDINGS = new ConcurrentHashMap<>();

    private static World.Ending ending(long seed) {
        return ENDINGS.computeIfAbsent(seed, World::run);
    }

    static LongStream seeds() {
        return LongStream.rangeClosed(1, SEEDS);
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void honestNodesHaveTheSameBlocksAndGoOn(long seed) {
        assertThat(ending(seed).violation()).isEmpty();
    }

    @Test
    void theSameSeedDoesTheSameStepByStep() {
        for (long seed = 1; seed <= 5; seed++) {
            assertThat(World.run(seed)).isEqualTo(ending(seed));
        }
    }

    @Test
    void seedsCoverTheMistakesOfOperators() {
        String summaries = LongStream.rangeClosed(1, 5)
                .mapToObj(seed -> ending(seed).summary())
                .collect(Collectors.joining());

        assertThat(summaries)
                .contains("restored backups", "empty stores", "absent signers", "wrong clocks", "late upgrades");
    }

    @Test
    void nodeThatComputesOtherBlocksIsDetected() {
        assertThat(World.run(1, World.Defect.OTHER_REWARD).violation()).contains("another block");
    }

    @Test
    void validatorThatSignsTwiceWithoutItsRecordIsDetected() {
        assertThat(LongStream.rangeClosed(1, 30)
                        .mapToObj(seed ->
                                World.run(seed, World.Defect.LOST_RECORDS).violation())
                        .anyMatch(violation -> violation.matches("honest validator .* twice")))
                .isTrue();
    }
}
