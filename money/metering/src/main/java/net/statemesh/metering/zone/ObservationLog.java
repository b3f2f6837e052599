// SPDX-License-Identifier: Apache-2.0
package net.statemesh.metering.zone;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.statemesh.metering.evidence.Allocation;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.metering.evidence.Observation;

/** Joins consecutive observations until they are queued. Not thread-safe. */
final class ObservationLog {
    /** Bounds memory while the queue is full. Further allocations are not charged. */
    private static final int MAX_OBSERVATIONS = 500_000;

    private final Map<String, Observation> open = new HashMap<>();
    private final List<Observation> closed = new ArrayList<>();

    /** Ignores an empty interval. */
    void extend(Allocation allocation, long from, long to) {
        if (from >= to) {
            return;
        }
        Observation last = open.get(allocation.id());
        if (last != null && last.to() == from && last.allocation().equals(allocation)) {
            open.put(allocation.id(), new Observation(last.allocation(), last.from(), to));
        } else if (open.size() + closed.size() < MAX_OBSERVATIONS) {
            Optional.ofNullable(last).ifPresent(closed::add);
            open.put(allocation.id(), new Observation(allocation, from, to));
        }
    }

    void flush(long sequence, Consumer<Evidence> queue) {
        ZoneQueue.batches(
                        Evidence.MASTER,
                        sequence,
                        Stream.concat(closed.stream(), open.values().stream()).toList())
                .forEach(queue);
        closed.clear();
        open.clear();
    }
}
