// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.election;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import net.statemesh.machine.Ipv4Range;

/**
 * One candidate's part in the election. A majority replaces a silent gateway. A minority cannot tell a partition from
 * the loss of the others, so it relies on the other zones: it keeps the role while its tunnels work, and takes it when
 * they miss this zone. It counts ticks, so that a pause of this process deposes nobody. Pure.
 */
final class Election {
    static final int LOST_AFTER_TICKS = 6;
    static final int STABLE_AFTER_TICKS = 60;
    /** The time that a minority's new gateway has to set up its tunnels. */
    static final int GRACE_TICKS = 60;
    /** It is lower than every term of a majority. */
    private static final long MINORITY_TERM = 1;

    private record Heard(Heartbeat heartbeat, long tick) {}

    private final Ipv4Range self;
    private final Map<Ipv4Range, Heard> heard = new HashMap<>();
    private List<Ipv4Range> candidates = List.of();
    private long ticks;
    private long graceEndTick;
    private long highestTerm = MINORITY_TERM;
    private long term;
    private int health;
    private boolean stable;
    private boolean active;

    Election(Ipv4Range self) {
        this.self = self;
    }

    void received(Ipv4Range sender, Heartbeat heartbeat) {
        if (candidates.contains(sender) && !sender.equals(self)) {
            heard.put(sender, new Heard(heartbeat, ticks));
            highestTerm = Math.max(highestTerm, heartbeat.term());
        }
    }

    /** Returns the heartbeat to send. {@code preferred} lists all candidates, starting with the best. */
    Heartbeat tick(List<Ipv4Range> preferred, Fitness fitness) {
        ticks++;
        candidates = preferred;
        heard.keySet().retainAll(candidates);
        heard.values().removeIf(last -> ticks - last.tick > LOST_AFTER_TICKS);
        health = Math.clamp(health + (fitness.healthy() ? 1L : -1L), 0, STABLE_AFTER_TICKS);
        stable = health == STABLE_AFTER_TICKS || (stable && health > 0);
        if (!candidates.contains(self)) {
            active = false;
        } else if (active) {
            active = !mustResign(fitness);
        } else if (mayClaim(fitness)) {
            active = true;
            term = hasMajority() ? ++highestTerm : MINORITY_TERM;
            graceEndTick = ticks + (hasMajority() ? 0 : GRACE_TICKS);
        }
        return new Heartbeat(
                active,
                others(Heartbeat::active).findAny().isPresent(),
                fitness.ready(),
                stable,
                active ? term : highestTerm);
    }

    Optional<Ipv4Range> gateway() {
        return active ? Optional.of(self) : others(Heartbeat::active).findFirst();
    }

    boolean hasMajority() {
        return 2 * (heard.size() + 1) > candidates.size();
    }

    boolean hears(Ipv4Range candidate) {
        return candidate.equals(self) || heard.containsKey(candidate);
    }

    private boolean mustResign(Fitness fitness) {
        return isOutranked(Heartbeat::active, other -> Long.compare(other.term(), term))
                || (!hasMajority() && fitness.silent() && ticks > graceEndTick);
    }

    private boolean mayClaim(Fitness fitness) {
        boolean listened = ticks > LOST_AFTER_TICKS || candidates.size() == 1;
        if (!fitness.ready()
                || !listened
                || isOutranked(Heartbeat::ready, other -> Boolean.compare(other.stable(), stable))) {
            return false;
        }
        return gateway().isPresent()
                ? health == STABLE_AFTER_TICKS && hasMajority()
                : others(Heartbeat::following).findAny().isEmpty() && (hasMajority() || fitness.missed());
    }

    /** The order of the candidates decides where {@code advantage} is 0. */
    private boolean isOutranked(Predicate<Heartbeat> competing, ToIntFunction<Heartbeat> advantage) {
        return heard.entrySet().stream()
                .filter(other -> competing.test(other.getValue().heartbeat))
                .anyMatch(other -> {
                    int lead = advantage.applyAsInt(other.getValue().heartbeat);
                    return lead > 0 || (lead == 0 && candidates.indexOf(other.getKey()) < candidates.indexOf(self));
                });
    }

    private Stream<Ipv4Range> others(Predicate<Heartbeat> matching) {
        return heard.entrySet().stream()
                .filter(other -> matching.test(other.getValue().heartbeat))
                .map(Map.Entry::getKey);
    }
}
