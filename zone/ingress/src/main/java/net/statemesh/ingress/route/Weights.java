// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import java.util.Arrays;
import java.util.stream.IntStream;

/** A weighted round robin. Each cycle matches the weights exactly and interleaves the choices. */
final class Weights {
    /** Golden-ratio steps spread the choices most evenly. */
    private static final double GOLDEN_SECTION = 0.618;

    private final int[] ends;
    private final int sum;
    private final int step;
    // Unsynchronized: a lost update only shifts the rotation.
    private int position;

    /** At least one weight must be positive. */
    Weights(int... weights) {
        int divisor = Arrays.stream(weights).reduce(0, Weights::commonDivisor);
        ends = Arrays.stream(weights).map(weight -> weight / divisor).toArray();
        Arrays.parallelPrefix(ends, Integer::sum);
        sum = ends[ends.length - 1];
        // A step coprime to the sum visits every position.
        step = IntStream.iterate((int) (sum * GOLDEN_SECTION), each -> each + 1)
                .filter(each -> commonDivisor(each, sum) == 1)
                .findFirst()
                .orElseThrow();
    }

    private static int commonDivisor(int one, int other) {
        return other == 0 ? one : commonDivisor(other, one % other);
    }

    /** Returns the index of the next weight. */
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
