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
 * Decodes an event only once, even if several peers send it concurrently. A busy node requests events that are already
 * in flight, and would otherwise verify their signatures twice. Weak references keep an event cached only while the
 * node uses it. It is thread-safe.
 */
final class RecentEvents {
    private static final int SLOTS = 256;

    /** The prefix that selects a cache slot. It includes the creator, sequence number and time. */
    private static final int HASHED_PREFIX_BYTES = 32;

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
        for (int i = 0; i < Math.min(HASHED_PREFIX_BYTES, encoded.size()); i++) {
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
