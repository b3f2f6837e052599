// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.util.Arrays;
import java.util.stream.IntStream;

/** Takes turns by weights: exactly in each round of so many turns as their sum, and spread over it. */
final class Weights {
    /** Steps of this part of a circle leave the most even gaps. */
    private static final double GOLDEN_SECTION = 0.618;

    private final int[] ends;
    private final int sum;
    private final int step;
    // a lost update between loops only shifts a turn
    private int position;

    /** @param weights at least one above 0 */
    Weights(int... weights) {
        int divisor = Arrays.stream(weights).reduce(0, Weights::commonDivisor);
        ends = Arrays.stream(weights).map(weight -> weight / divisor).toArray();
        Arrays.parallelPrefix(ends, Integer::sum);
        sum = ends[ends.length - 1];
        // which visits every position
        step = IntStream.iterate((int) (sum * GOLDEN_SECTION), each -> each + 1)
                .filter(each -> commonDivisor(each, sum) == 1)
                .findFirst()
                .orElseThrow();
    }

    private static int commonDivisor(int one, int other) {
        return other == 0 ? one : commonDivisor(other, one % other);
    }

    /** The index of the weight whose turn it is. */
    int next() {
        int now = (int) (((long) position + step) % sum);
        position = now;
        int index = 0;
        while (now >= ends[index]) {
            index++;
        }
        return index;
    }
}
