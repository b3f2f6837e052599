// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.scale;

import java.util.function.IntConsumer;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** Sends many API requests, a few at a time. */
final class Parallel {
    private static final int CONCURRENCY = 8;

    private Parallel() {}

    static void forEach(int from, int until, IntConsumer action) {
        IntStream.range(from, until)
                .boxed()
                .gather(Gatherers.mapConcurrent(CONCURRENCY, number -> {
                    action.accept(number);
                    return number;
                }))
                .forEach(_ -> {});
    }
}
