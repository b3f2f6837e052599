// SPDX-License-Identifier: Apache-2.0
package net.statemesh.lachesis;

import java.util.List;

/**
 * A decided frame.
 *
 * @param number counts from 1 across all epochs
 * @param atropos the elected root of the frame
 * @param cheaters validators whose forks the atropos observes, in canonical order
 * @param confirmed the newly confirmed events, in depth-first order from the atropos; empty if an earlier atropos
 *     observed this one
 */
public record Block(long number, int epoch, int frame, EventId atropos, List<Long> cheaters, List<EventId> confirmed) {
    public Block {
        cheaters = List.copyOf(cheaters);
        confirmed = List.copyOf(confirmed);
    }

    /** Returns the confirmed events sorted by epoch, Lamport time and hash. */
    public List<EventId> inExecutionOrder() {
        return confirmed.stream().sorted().toList();
    }
}
