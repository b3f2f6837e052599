// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.Random;
import java.util.stream.IntStream;
import net.statemesh.api.ingress.Branch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WeightsTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void eachRoundHasExactlyTheWeights(long seed) {
        Random random = new Random(seed);
        int[] weights =
                random.ints(1 + random.nextInt(Branch.MAX_BACKENDS), 1, 1000).toArray();
        Weights turns = new Weights(weights);

        int[] taken = new int[weights.length];
        IntStream.range(0, Arrays.stream(weights).sum()).forEach(_ -> taken[turns.next()]++);
        assertThat(taken).isEqualTo(weights);
    }

    @Test
    void smallShareComesSoonAndNotInARow() {
        Weights turns = new Weights(100_001, 899_999);

        assertThat(IntStream.range(0, 100).filter(_ -> turns.next() == 0).count())
                .isBetween(8L, 12L);
    }
}
