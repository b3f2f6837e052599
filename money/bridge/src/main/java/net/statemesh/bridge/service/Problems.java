// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.service;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.LongSupplier;

/**
 * The last result of each loop. A result expires, because a source that responds byte by byte blocks a loop without
 * failing it.
 */
final class Problems {
    private static final Duration VALIDITY = Duration.ofMinutes(3);

    private record Result(Optional<String> problem, long timeNanos) {}

    private final Map<String, Result> results = new ConcurrentSkipListMap<>();
    private final LongSupplier nanoTime;

    Problems(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    void report(String loop, Optional<String> problem) {
        results.put(loop, new Result(problem, nanoTime.getAsLong()));
    }

    List<String> current() {
        return results.entrySet().stream()
                .flatMap(each -> problem(each.getKey(), each.getValue()).stream())
                .distinct()
                .toList();
    }

    private Optional<String> problem(String loop, Result last) {
        return nanoTime.getAsLong() - last.timeNanos() > VALIDITY.toNanos()
                ? Optional.of(
                        "The " + loop + " has been busy or blocked for more than " + VALIDITY.toMinutes() + " minutes.")
                : last.problem();
    }
}
