// SPDX-License-Identifier: Apache-2.0
package net.statemesh.lachesis;

import java.util.List;

/**
 * The consensus fields that a new event must declare. The application adds its content, signs it, and derives the
 * {@link EventId}.
 */
public record Claim(int epoch, int seq, long creator, int lamport, List<EventId> parents, int frame) implements Built {
    public Claim {
        parents = List.copyOf(parents);
    }

    public Event event(EventId id) {
        return new Event(id, epoch, seq, creator, lamport, parents, frame);
    }
}
