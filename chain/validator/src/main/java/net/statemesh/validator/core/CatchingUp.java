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
 * Gets many events at once from one peer, where asking for each by name would take a round trip for each: whole epochs after a long absence, and
 * after a partition what the other side did meanwhile. When nothing of use comes, it takes another peer.
 */
final class CatchingUp {
    /** How far behind in Lamport time a node says nothing itself. */
    private static final int LAMPORTS_BEHIND = 64;

    private static final long PATIENCE_MILLIS = 2_000;
    /** The most that counts as waiting between two looks: in a longer time this node was busy, and the answer may be among what it has not read yet. */
    static final long LOOK_MILLIS = 50;

    /** How long the first peer may keep this node waiting for the rest of an epoch, however it answers; each next one twice as long. */
    private static final long FIRST_TURN_MILLIS = 10_000;

    static final EventId BEGINNING = new EventId(0, 0, 0, 0);

    private record Stream(long peer, Message.StreamRequest request) {}

    private @Nullable Stream stream;
    /** Who is asked first. Who has not helped goes to the end, and so does who is new: connecting again gains nothing. */
    private final Set<Long> line = new LinkedHashSet<>();
    /** The peer that did not help last. */
    private long unhelpful = -1;

    private long lookedMillis;
    private long waitedMillis;
    private long turnMillis = FIRST_TURN_MILLIS;
    private long turnWaitedMillis;
    /**
     * The epoch that goes on here although a peer that is through with it has sent what was missing by number. Whoever signs twice has two events of
     * a number, and this node has the other one: it needs them all.
     */
    private int incomplete = -1;

    private boolean isForgotten;

    /**
     * What to ask whom for now, if anything.
     *
     * @param known how many events of each validator this node has
     * @param holder a peer that has named events whose past is missing here
     */
    Optional<Map.Entry<Long, Message>> next(
            Map<Long, Message.Standing> standings,
            EpochRecord epoch,
            int lamport,
            Map<Long, Integer> known,
            OptionalLong holder,
            long nowMillis) {
        long passedMillis = Math.clamp(nowMillis - lookedMillis, 0, LOOK_MILLIS);
        waitedMillis += passedMillis;
        turnWaitedMillis += passedMillis;
        lookedMillis = nowMillis;
        Stream running = stream;
        if (running != null) {
            if (turnWaitedMillis >= turnMillis) {
                turnMillis *= 2;
            } else if (waitedMillis < PATIENCE_MILLIS) {
                return Optional.empty();
            }
            unhelpful = running.peer;
            toEndOfLine(running.peer);
        }
        stream = null;
        turnWaitedMillis = 0;
        if (!line.containsAll(standings.keySet())) {
            line.addAll(new TreeSet<>(standings.keySet()));
        }
        Optional<Long> ahead = line.stream()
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

    private void toEndOfLine(long peer) {
        if (line.remove(peer)) {
            line.add(peer);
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

    /** Goes on behind a part that has been processed; {@code standing} is where the peer was last, {@code epoch} and {@code known} where this node is by now. */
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
                isForgotten = incomplete == epoch.number();
                incomplete = epoch.number();
                unhelpful = peer;
            }
            toEndOfLine(peer);
            stream = null;
            return Optional.empty();
        }
        EventId last = part.events().getLast().id();
        return Optional.of(ask(peer, request(epoch, last, known)));
    }

    /** Why this node gets no further, if a peer that is has sent all it has. */
    @Nullable
    String trouble(EpochRecord epoch) {
        return isForgotten && incomplete == epoch.number()
                ? "the peers that are ahead do not have all events of epoch " + incomplete
                        + " any more; if no node has them, start from a snapshot (docs/chain/chain.md)"
                : null;
    }

    void left(long peer) {
        line.remove(peer);
        if (stream != null && stream.peer == peer) {
            stream = null;
        }
    }
}
