// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.application;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import net.statemesh.daemon.Backoff;
import net.statemesh.zone.cache.ObjectKey;

/**
 * Remembers the owners whose pods the API server rejected, and delays the next attempt. Otherwise the owner's own
 * status update would trigger retries in a tight loop.
 */
public final class Refusals {
    /** A rejection is often transient, for example while a quota still counts a pod that has just been deleted. */
    private static final Backoff PAUSES = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(15));

    private record Refused(String uid, long generation, String why, long untilNanos, int inARow) {}

    private final Map<ObjectKey, Refused> refused = new ConcurrentHashMap<>();
    private final LongSupplier nanoTime;
    private final Backoff pauses;

    public Refusals(LongSupplier nanoTime) {
        this(nanoTime, PAUSES);
    }

    public Refusals(LongSupplier nanoTime, Backoff pauses) {
        this.nanoTime = nanoTime;
        this.pauses = pauses;
    }

    /** Returns the rejection message for this generation of the owner, or empty if a retry is allowed. */
    public Optional<String> current(ObjectKey key, HasMetadata owner) {
        Refused last = refused.get(key);
        if (last == null) {
            return Optional.empty();
        }
        boolean holds = last.uid().equals(owner.getMetadata().getUid())
                && last.generation() == generation(owner)
                && nanoTime.getAsLong() - last.untilNanos() < 0;
        return holds ? Optional.of(last.why()) : Optional.empty();
    }

    /** Returns the time until a retry is allowed. */
    public Duration pauseLeft(ObjectKey key) {
        Refused last = refused.get(key);
        return Duration.ofNanos(last == null ? 0 : Math.max(0, last.untilNanos() - nanoTime.getAsLong()));
    }

    public void note(ObjectKey key, HasMetadata owner, String why) {
        Refused last = refused.get(key);
        int inARow = last == null ? 1 : last.inARow() + 1;
        refused.put(
                key,
                new Refused(
                        owner.getMetadata().getUid(),
                        generation(owner),
                        why,
                        nanoTime.getAsLong() + pauses.after(inARow).toNanos(),
                        inARow));
    }

    public void forget(ObjectKey key) {
        refused.remove(key);
    }

    private static long generation(HasMetadata owner) {
        Long generation = owner.getMetadata().getGeneration();
        return generation == null ? 0 : generation;
    }
}
