// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import net.statemesh.contracts.StakingCalls.ElectedValidator;
import net.statemesh.lachesis.Claim;
import net.statemesh.lachesis.Event;
import net.statemesh.lachesis.EventId;
import net.statemesh.lachesis.Lachesis;
import net.statemesh.validator.event.EventCodec;
import net.statemesh.validator.event.SignedEvent;

/**
 * Limits the number and size of a validator's events in one epoch, from protocol version 2 on. Both limits follow from
 * an event's ancestors alone, so all nodes reach the same verdict whatever their clocks say. Frames advance only with a
 * quorum.
 *
 * <p>It runs on the core thread. Every accepted event must be charged, parents first.
 */
final class EventQuota {
    /** The payload that all validators together earn with each frame, shared by weight. */
    static final long BYTES_PER_FRAME = 4 << 20;

    /** The events that a validator may create without progress by the others. */
    static final int FREE_EVENTS = 512;

    private static final int MIN_BYTES_PER_FRAME = 16 << 10;
    private static final int FRAMES_SAVED = 4;
    private static final int MIN_SAVED_BYTES = 256 << 10;
    private static final int EVENTS_PER_FRAME = 16;

    /** Beyond its free and per-frame events, a validator may create this multiple of {@link #eventsOfOneThird}. */
    private static final int MAX_LEAD_FACTOR = 8;

    private record Balance(int frame, long bytes) {}

    private final EpochRecord epoch;
    private final Lachesis lachesis;
    private final long totalWeight;
    private final Map<EventId, Balance> balances = new HashMap<>();

    EventQuota(EpochRecord epoch, Lachesis lachesis) {
        this.epoch = epoch;
        this.lachesis = lachesis;
        totalWeight = epoch.weights().totalWeight();
    }

    /** The largest payload of an event whose parents are known, or -1 if its creator has to wait for other validators. */
    int payloadBytes(Claim claim) {
        if (epoch.protocolVersion() == Protocol.V1) {
            return EventCodec.MAX_PAYLOAD_BYTES;
        }
        long excess = claim.seq() - FREE_EVENTS - (long) EVENTS_PER_FRAME * claim.frame();
        return excess > 0 && excess > MAX_LEAD_FACTOR * eventsOfOneThird(claim.parents())
                ? -1
                : (int) Math.min(EventCodec.MAX_PAYLOAD_BYTES, savedBytes(claim));
    }

    /** An event with missing parents is checked when it is offered again. */
    boolean isExceededBy(SignedEvent event) {
        return epoch.protocolVersion() != Protocol.V1
                && event.event().parents().stream().allMatch(lachesis::knows)
                && event.payloadBytes() > payloadBytes(claim(event.event()));
    }

    void charge(SignedEvent event) {
        if (epoch.protocolVersion() != Protocol.V1) {
            balances.put(
                    event.id(),
                    new Balance(event.event().frame(), savedBytes(claim(event.event())) - event.payloadBytes()));
        }
    }

    private long savedBytes(Claim claim) {
        long weight = Objects.requireNonNull(epoch.validator(claim.creator())).weight();
        long perFrame = Math.max(MIN_BYTES_PER_FRAME, BYTES_PER_FRAME * weight / totalWeight);
        long most = Math.max(MIN_SAVED_BYTES, FRAMES_SAVED * perFrame);
        Balance before = claim.seq() == 1 || claim.parents().isEmpty()
                ? null
                : balances.get(claim.parents().getFirst());
        return before == null
                ? most
                : Math.clamp(before.bytes + perFrame * ((long) claim.frame() - before.frame), 0, most);
    }

    /** The number of events that validators with more than a third of the weight have each reached. One of them is honest. */
    private long eventsOfOneThird(List<EventId> parents) {
        Map<Long, Integer> counts = lachesis.eventsObservedBy(parents);
        List<ElectedValidator> busiestFirst = new ArrayList<>(epoch.validators());
        busiestFirst.sort(Comparator.comparingInt(each -> -counts.getOrDefault(each.id(), 0)));
        long weight = 0;
        for (ElectedValidator each : busiestFirst) {
            weight += each.weight();
            if (3 * weight > totalWeight) {
                return counts.getOrDefault(each.id(), 0);
            }
        }
        return 0;
    }

    private static Claim claim(Event event) {
        return new Claim(event.epoch(), event.seq(), event.creator(), event.lamport(), event.parents(), event.frame());
    }
}
