// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;

/**
 * How far a log was followed, so that reading goes on there after the stream has ended, without a line lost or twice. Servers go back to a
 * whole second ({@code sinceTime}), and the times of a container's two streams are not in order: lines are told apart by time and text.
 */
final class LogPosition {
    /** By how much the time of a line may lie before that of an earlier one. */
    private static final Duration DISORDER = Duration.ofSeconds(1);

    private static final int MAX_REMEMBERED = 200_000;

    private final Deque<Mark> recent = new ArrayDeque<>();
    private final Map<Mark, Integer> repeated = new HashMap<>();
    private Instant latest = Instant.MIN;

    /** One line that was shown. */
    private record Mark(Instant at, int text) {}

    /** Where to read on from; {@link Instant#MIN} before the first line. What comes next begins with lines that were shown. */
    Instant resume() {
        repeated.clear();
        recent.forEach(mark -> repeated.merge(mark, 1, Integer::sum));
        return from();
    }

    /** Whether a line was not shown before. */
    boolean advance(Logs.Line line) {
        if (line.at().equals(Instant.MIN)) {
            return true; // a word of the server's, without a time
        }
        Mark mark = new Mark(line.at(), line.text().hashCode());
        Integer left = repeated.remove(mark);
        if (left != null) {
            if (left > 1) {
                repeated.put(mark, left - 1);
            }
            return false;
        }
        latest = line.at().isAfter(latest) ? line.at() : latest;
        recent.addLast(mark);
        while (recent.size() > MAX_REMEMBERED
                || (!recent.isEmpty() && recent.getFirst().at().isBefore(from()))) {
            recent.removeFirst();
        }
        return true;
    }

    private Instant from() {
        return latest.equals(Instant.MIN) ? latest : latest.minus(DISORDER).truncatedTo(ChronoUnit.SECONDS);
    }
}
