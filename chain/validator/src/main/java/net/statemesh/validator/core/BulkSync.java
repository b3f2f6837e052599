// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import net.statemesh.lachesis.EventId;
import org.jspecify.annotations.Nullable;

/**
 * Streams events in bulk from one peer at a time, which avoids a round trip per event. It fetches whole epochs after an
 * outage, and the other side's events after a partition. If a peer makes no progress, it moves on to the next.
 *
 * <p>The core thread calls {@link #next} once per tick. Peers' statuses are unverified claims, and the caller validates
 * the events.
 */
final class BulkSync {
    /** A peer counts as ahead if it leads by more than this Lamport time. */
    private static final int LAMPORTS_BEHIND = 64;

    private static final long RESPONSE_TIMEOUT_MILLIS = 2_000;
    /**
     * The most waiting time counted between two calls. A longer gap means that this node was busy, and the response may
     * still be queued.
     */
    static final long LOOK_MILLIS = 50;

    /**
     * How long the first peer has to deliver the rest of an epoch, even if it keeps responding. Each timeout doubles
     * the limit.
     */
    private static final long FIRST_TURN_MILLIS = 10_000;

    static final EventId BEGINNING = new EventId(0, 0, 0, 0);

    private record Stream(long peer, Message.StreamRequest request) {}

    private @Nullable Stream stream;
    /** The order in which peers are tried. Unhelpful and new peers go last, so reconnecting gains nothing. */
    private final Set<Long> peerOrder = new LinkedHashSet<>();
    /** The last peer that did not help. */
    private long unhelpful = -1;

    private long polledMillis;
    private long waitedMillis;
    private long turnMillis = FIRST_TURN_MILLIS;
    private long turnWaitedMillis;
    /**
     * The epoch that is still open here, although a peer that has sealed it sent all missing sequence numbers. This
     * node may have the wrong branch of a double-signer's events, so it requests all events.
     */
    private int incomplete = -1;

    private boolean isPrunedByPeers;

    /**
     * Returns the peer and the request to send now, if any.
     *
     * @param known how many events of each validator this node has
     * @param holder a peer that may have the missing ancestors of many waiting events
     */
    Optional<Map.Entry<Long, Message>> next(
            Map<Long, Message.Standing> standings,
            EpochRecord epoch,
            int lamport,
            Map<Long, Integer> known,
            OptionalLong holder,
            long nowMillis) {
        long passedMillis = Math.clamp(nowMillis - polledMillis, 0, LOOK_MILLIS);
        waitedMillis += passedMillis;
        turnWaitedMillis += passedMillis;
        polledMillis = nowMillis;
        Stream running = stream;
        if (running != null) {
            if (turnWaitedMillis >= turnMillis) {
                turnMillis *= 2;
            } else if (waitedMillis < RESPONSE_TIMEOUT_MILLIS) {
                return Optional.empty();
            }
            unhelpful = running.peer;
            moveToBack(running.peer);
        }
        stream = null;
        turnWaitedMillis = 0;
        if (!peerOrder.containsAll(standings.keySet())) {
            peerOrder.addAll(new TreeSet<>(standings.keySet()));
        }
        Optional<Long> ahead = peerOrder.stream()
                .filter(peer -> standings.containsKey(peer) && isAhead(standings.get(peer), epoch, lamport))
                .findFirst();
        if (ahead.isEmpty()) {
            if (holder.isPresent() && holder.getAsLong() != unhelpful) {
                ahead = Optional.of(holder.getAsLong());
            }
            unhelpful = -1;
            turnMillis = FIRST_TURN_MILLIS;
        }
        return ahead.map(peer -> ask(peer, request(epoch, BEGINNING, known)));
    }

    private void moveToBack(long peer) {
        if (peerOrder.remove(peer)) {
            peerOrder.add(peer);
        }
    }

    private Message.StreamRequest request(EpochRecord epoch, EventId after, Map<Long, Integer> known) {
        return new Message.StreamRequest(epoch.number(), after, epoch.number() == incomplete ? Map.of() : known);
    }

    static boolean isAhead(Message.Standing standing, EpochRecord epoch, int lamport) {
        return standing.epoch() > epoch.number()
                || (standing.epoch() == epoch.number() && standing.lamport() > lamport + LAMPORTS_BEHIND);
    }

    private Map.Entry<Long, Message> ask(long peer, Message.StreamRequest request) {
        stream = new Stream(peer, request);
        waitedMillis = 0;
        return Map.entry(peer, request);
    }

    /**
     * Returns the next request after a part has been processed. {@code standing} is the peer's last status;
     * {@code epoch} and {@code known} describe this node now.
     */
    Optional<Map.Entry<Long, Message>> goOn(
            long peer,
            Message.StreamPart part,
            Message.@Nullable Standing standing,
            EpochRecord epoch,
            Map<Long, Integer> known) {
        Stream running = stream;
        if (running == null || running.peer != peer || part.epoch() != running.request.epoch()) {
            return Optional.empty();
        }
        if (epoch.number() > part.epoch()) {
            turnMillis = FIRST_TURN_MILLIS;
            turnWaitedMillis = 0;
            return Optional.of(ask(peer, request(epoch, BEGINNING, known)));
        }
        if (part.isEnd() || part.events().isEmpty()) {
            if (standing != null && standing.epoch() > epoch.number()) {
                isPrunedByPeers = incomplete == epoch.number();
                incomplete = epoch.number();
                unhelpful = peer;
            }
            moveToBack(peer);
            stream = null;
            return Optional.empty();
        }
        EventId last = part.events().getLast().id();
        return Optional.of(ask(peer, request(epoch, last, known)));
    }

    /** Describes the problem if a peer that is ahead has sent all its events and they do not complete the epoch. */
    @Nullable
    String trouble(EpochRecord epoch) {
        return isPrunedByPeers && incomplete == epoch.number()
                ? "the peers that are ahead do not have all events of epoch " + incomplete
                        + " any more; if no node has them, start from a snapshot (docs/chain/chain.md)"
                : null;
    }

    void left(long peer) {
        peerOrder.remove(peer);
        if (stream != null && stream.peer == peer) {
            stream = null;
        }
    }
}
