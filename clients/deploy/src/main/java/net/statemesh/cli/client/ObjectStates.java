// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Backoff;
import org.jspecify.annotations.Nullable;

/**
 * Follows the state of one object by listing and watching, and lists again whenever a watch closes. If the API server
 * is unavailable, as during a master restart, it retries with backoff until the deadline, because the requested change
 * continues in the zone. It can skip or repeat states, and keeps nothing between calls. An interrupt ends a wait with
 * an exception, and the thread stays interrupted.
 */
public final class ObjectStates {
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(2));
    private static final Set<ErrorCode> TRANSIENT = Set.of(ClientErrors.UNREACHABLE, ClientErrors.SERVER);

    private final ApiClient api;
    private final String selected;

    public ObjectStates(ApiClient api, String path, String name) {
        this.api = api;
        this.selected = path + "?fieldSelector=" + ApiPaths.encode("metadata.name=" + name);
    }

    /**
     * Passes each state to {@code judge} on the calling thread until it returns a result. On timeout, it returns empty,
     * or throws if the last attempt to reach the API server failed.
     *
     * @param judge receives an empty state if the object does not exist
     */
    public <T> Optional<T> await(Duration timeout, Function<Optional<JsonNode>, Optional<T>> judge) {
        return await(timeout, judge, timeout, () -> {});
    }

    /** Also runs {@code meanwhile} on the calling thread once per interval while it waits. */
    public <T> Optional<T> await(
            Duration timeout, Function<Optional<JsonNode>, Optional<T>> judge, Duration interval, Runnable meanwhile) {
        Ticks ticks = new Ticks(interval, meanwhile);
        long deadlineNanos = System.nanoTime() + timeout.toNanos();
        StateMeshException failure = null;
        for (int watches = 1; deadlineNanos - System.nanoTime() > 0; watches++) {
            try {
                Optional<T> result = listAndWatch(deadlineNanos, judge, ticks);
                if (result.isPresent()) {
                    return result;
                }
                failure = null;
            } catch (StateMeshException e) {
                if (!isPassing(e)) {
                    throw e;
                }
                failure = e;
            }
            LockSupport.parkNanos(Math.min(BACKOFF.after(watches).toNanos(), deadlineNanos - System.nanoTime()));
        }
        return none(failure);
    }

    /** Whether the failure is transient, so that a retry may succeed. On an interrupted thread, none can. */
    public static boolean isPassing(StateMeshException failure) {
        return TRANSIENT.contains(failure.code()) && !Thread.currentThread().isInterrupted();
    }

    /** Lists the object, and then watches it until there is a result, the watch closes or the deadline passes. */
    private <T> Optional<T> listAndWatch(
            long deadlineNanos, Function<Optional<JsonNode>, Optional<T>> judge, Ticks ticks) {
        JsonNode collection = api.collection(selected);
        JsonNode object = collection.path("items").path(0);
        Optional<T> result = judge.apply(object.isMissingNode() ? Optional.empty() : Optional.of(object));
        if (result.isPresent()) {
            return result;
        }
        String version = collection.path("metadata").path("resourceVersion").asText();
        try (Changes changes = new Changes(api.watch(selected, version))) {
            Optional<Watch.Event> event = ticks.next(changes, deadlineNanos);
            while (event.isPresent() && !Changes.isEnd(event.get())) {
                if (!event.get().type().equals("BOOKMARK")) {
                    boolean gone = event.get().type().equals("DELETED");
                    result = judge.apply(
                            gone ? Optional.empty() : Optional.of(event.get().object()));
                }
                if (result.isPresent()) {
                    return result;
                }
                event = ticks.next(changes, deadlineNanos);
            }
        }
        return Optional.empty();
    }

    private static <T> Optional<T> none(@Nullable StateMeshException failure) {
        if (failure != null) {
            throw failure;
        }
        return Optional.empty();
    }

    private static Duration remaining(long deadlineNanos) {
        return Duration.ofNanos(Math.max(0, deadlineNanos - System.nanoTime()));
    }

    private static final class Ticks {
        private final Duration interval;
        private final Runnable action;
        private long dueNanos;

        Ticks(Duration interval, Runnable action) {
            this.interval = interval;
            this.action = action;
            dueNanos = System.nanoTime() + interval.toNanos();
        }

        /** Returns the next change before the deadline, and runs the action whenever it is due until then. */
        Optional<Watch.Event> next(Changes changes, long deadlineNanos) {
            while (deadlineNanos - dueNanos > 0 && !Thread.currentThread().isInterrupted()) {
                Optional<Watch.Event> event = changes.next(remaining(dueNanos));
                if (event.isPresent()) {
                    return event;
                }
                action.run();
                dueNanos = System.nanoTime() + interval.toNanos();
            }
            return changes.next(remaining(deadlineNanos));
        }
    }
}
