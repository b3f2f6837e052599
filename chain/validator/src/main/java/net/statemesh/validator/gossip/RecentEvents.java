// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import java.lang.ref.WeakReference;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.evm.type.Bytes;
import net.statemesh.validator.event.EventCodec;
import net.statemesh.validator.event.MalformedEventException;
import net.statemesh.validator.event.SignedEvent;
import org.jspecify.annotations.Nullable;

/**
 * Reads an event once, also when several peers send it at the same time. A busy node asks for events that are on their way already, and would
 * check each signature in them twice just when it has no time for that. Events are known as long as the node holds them anyway. Any thread may call.
 */
final class RecentEvents {
    private static final int SLOTS = 256;

    /** An event begins with its creator, its place and its time. */
    private static final int TELLING_BYTES = 32;

    private static final class Slot {
        WeakReference<@Nullable SignedEvent> event = new WeakReference<>(null);
    }

    private final EventCodec codec;
    private final List<Slot> slots = Stream.generate(Slot::new).limit(SLOTS).toList();

    RecentEvents(EventCodec codec) {
        this.codec = codec;
    }

    SignedEvent read(Bytes encoded) throws MalformedEventException {
        int hash = 0;
        for (int i = 0; i < Math.min(TELLING_BYTES, encoded.size()); i++) {
            hash = 31 * hash + encoded.at(i);
        }
        Slot slot = slots.get(Math.floorMod(hash, SLOTS));
        synchronized (slot) {
            SignedEvent event = slot.event.get();
            if (event == null || !event.encoded().equals(encoded)) {
                event = codec.read(encoded);
                slot.event = new WeakReference<>(event);
            }
            return event;
        }
    }
}
