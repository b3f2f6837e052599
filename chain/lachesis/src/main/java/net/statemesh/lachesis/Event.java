// SPDX-License-Identifier: Apache-2.0
package net.statemesh.lachesis;

import java.util.List;

/**
 * An event as its creator declares it. {@link Lachesis#process} validates its fields, and the application authenticates
 * it.
 *
 * @param id begins with the epoch and Lamport time; the application derives the rest from the signed content
 * @param seq the position in the creator's chain, from 1
 * @param creator validator ID, 0 to 2^32 - 1
 * @param lamport 1 + the highest of the parents' Lamport times
 * @param parents the self-parent first if seq &gt; 1, then events of other creators
 * @param frame from the self-parent's up to the highest that the event reaches; 1 without a self-parent
 */
public record Event(EventId id, int epoch, int seq, long creator, int lamport, List<EventId> parents, int frame) {
    /** The maximum epoch, seq, Lamport time and frame. */
    public static final int MAX_NUMBER = Integer.MAX_VALUE - 2;

    public static final int MAX_PARENTS = 256;

    public Event {
        parents = List.copyOf(parents);
    }
}
