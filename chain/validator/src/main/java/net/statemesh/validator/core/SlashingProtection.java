// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.ArrayList;
import java.util.List;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.lachesis.Event;
import net.statemesh.lachesis.EventId;
import net.statemesh.ledger.store.KeyValueStore.Durability;
import net.statemesh.validator.event.EventCodec;
import net.statemesh.validator.event.MalformedEventException;
import net.statemesh.validator.event.SignedEvent;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a validator from signing until its store has the last event that it signed. The record holds whole events, so
 * that those that never reached a peer can be restored as well. Otherwise a validator that the quorum needs would wait
 * forever. It runs on the core thread. The caller must check {@link #missing} before it signs.
 */
final class SlashingProtection {
    private static final int TRIM_AFTER_EVENTS = 256;
    private static final int TRIM_AFTER_BYTES = 8 << 20;

    private final SigningLog log;
    private final Consensus consensus;
    private final EventCodec codec;

    /** What the key signed before this start, as far as the store lacked it. */
    private final List<SignedEvent> lost = new ArrayList<>();

    private int untrimmedEvents;
    private long untrimmedBytes;

    SlashingProtection(SigningLog log, Address signer, Consensus consensus, EventCodec codec) {
        this.log = log;
        this.consensus = consensus;
        this.codec = codec;
        untrimmedEvents = log.events().size();
        log.events().stream()
                .filter(each -> isMissing(codec.readHead(each)))
                .map(this::decode)
                .filter(event -> event.signer().equals(signer))
                .forEach(lost::add);
    }

    private SignedEvent decode(Bytes encoded) {
        try {
            return codec.read(encoded);
        } catch (MalformedEventException e) {
            throw new IllegalStateException("the slashing-protection record " + log + " has an invalid event", e);
        }
    }

    /** An event of an ended epoch, or one that builds on other blocks, cannot conflict with a new one. */
    private boolean isMissing(SignedEvent event) {
        EpochRecord epoch = consensus.epoch();
        return event.event().epoch() > epoch.number()
                || (event.anchor().equals(epoch.anchor()) && !consensus.knows(event.id()));
    }

    /** The signed events that the store still lacks, oldest first. The validator must not sign while there are any. */
    List<SignedEvent> missing() {
        lost.removeIf(event -> !isMissing(event));
        return List.copyOf(lost);
    }

    @Nullable
    String obstacle() {
        if (missing().isEmpty()) {
            return null;
        }
        Event last = lost.getLast().event();
        return "its key has signed event " + last.seq() + " of epoch " + last.epoch()
                + ", which the store lacks, according to " + log + "; connect it to a node that has that epoch";
    }

    /** Makes a new event durable in the record and in the store. No peer may see it before. */
    void keep(SignedEvent event) {
        if (untrimmedEvents >= TRIM_AFTER_EVENTS || untrimmedBytes >= TRIM_AFTER_BYTES) {
            trim();
        }
        log.append(event.encoded(), () -> consensus.keep(event, Durability.POWER));
        untrimmedEvents++;
        untrimmedBytes += event.encoded().size();
    }

    /**
     * Drops the entries before the newest one that is confirmed, and so known to a quorum, or that is older than the
     * previous epoch. The previous epoch may have ended on this node only.
     */
    private void trim() {
        List<Bytes> events = log.events();
        for (int i = events.size() - 1; i > 0; i--) {
            EventId id = codec.readHead(events.get(i)).id();
            if (id.epoch() < consensus.epoch().number() - 1 || (consensus.knows(id) && !consensus.isUnconfirmed(id))) {
                log.dropOldest(i);
                break;
            }
        }
        untrimmedEvents = 0;
        untrimmedBytes = 0;
    }
}
