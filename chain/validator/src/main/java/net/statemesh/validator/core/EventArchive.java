// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.ArrayList;
import java.util.List;
import net.statemesh.evm.type.Bytes;
import net.statemesh.lachesis.EventId;
import net.statemesh.ledger.store.Keys;
import net.statemesh.ledger.store.Reading;
import net.statemesh.ledger.store.Table;
import net.statemesh.validator.event.EventCodec;
import net.statemesh.validator.event.SignedEvent;
import org.jspecify.annotations.Nullable;

/** Reads stored events for peers, without decoding their transactions. It runs on the core thread. */
final class EventArchive {
    /** The most ids in one message. */
    static final int MAX_IDS = 1_000;

    private static final int MAX_STREAM_BYTES = 1 << 20;
    /** Limits what is read for one part, so that serving a peer does not delay this node's own work. */
    private static final int MAX_READ_BYTES = 16 << 20;

    private final Reading store;
    private final EventCodec codec;

    EventArchive(Reading store, EventCodec codec) {
        this.store = store;
        this.codec = codec;
    }

    List<SignedEvent> find(Message.Wanted wanted) {
        List<SignedEvent> found = new ArrayList<>();
        long bytes = 0;
        for (EventId id : wanted.ids()) {
            SignedEvent event = stored(id);
            if (event != null) {
                found.add(event);
                bytes += event.encoded().size();
            }
            if (bytes > MAX_STREAM_BYTES || found.size() >= MAX_IDS) {
                break;
            }
        }
        return found;
    }

    @Nullable
    SignedEvent stored(EventId id) {
        byte[] encoded = store.get(Table.EVENTS, id.bytes());
        return encoded == null ? null : codec.readHead(Bytes.wrap(encoded));
    }

    Message.StreamPart part(Message.StreamRequest request, Consensus consensus) {
        return request.epoch() == consensus.epoch().number()
                ? runningPart(request, consensus.beyond(request.known()))
                : endedPart(request);
    }

    private Message.StreamPart runningPart(Message.StreamRequest request, List<EventId> missing) {
        List<SignedEvent> events = new ArrayList<>();
        long bytes = 0;
        for (EventId id : missing) {
            SignedEvent event = stored(id);
            if (event == null || bytes > MAX_STREAM_BYTES) {
                break; // Later events are useless without their parents.
            }
            events.add(event);
            bytes += event.encoded().size();
        }
        return new Message.StreamPart(request.epoch(), events, events.size() == missing.size());
    }

    /**
     * Returns a part of a sealed epoch, omitting events that the peer already has. A peer that was briefly unavailable
     * at the end of an epoch needs only a few.
     */
    private Message.StreamPart endedPart(Message.StreamRequest request) {
        List<SignedEvent> events = new ArrayList<>();
        long[] bytes = {0};
        long[] readBytes = {0};
        boolean isFromBeginning = request.after().epoch() != request.epoch();
        store.scan(
                Table.EVENTS,
                isFromBeginning
                        ? Keys.prefix(request.epoch())
                        : Keys.next(request.after().bytes()),
                Keys.prefix(request.epoch() + 1),
                (key, value) -> {
                    SignedEvent event = codec.readHead(Bytes.wrap(value));
                    readBytes[0] += value.length;
                    boolean isLast = readBytes[0] >= MAX_READ_BYTES;
                    // The event that reaches the read limit is always sent, because the next part starts after it.
                    if (isLast
                            || event.event().seq()
                                    > request.known().getOrDefault(event.event().creator(), 0)) {
                        events.add(event);
                        bytes[0] += value.length;
                    }
                    return !isLast && bytes[0] < MAX_STREAM_BYTES;
                });
        return new Message.StreamPart(
                request.epoch(), events, readBytes[0] < MAX_READ_BYTES && bytes[0] < MAX_STREAM_BYTES);
    }
}
