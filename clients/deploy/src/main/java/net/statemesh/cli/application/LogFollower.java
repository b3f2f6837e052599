// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.Changes;
import net.statemesh.daemon.Backoff;

/**
 * Follows the logs of all replicas. Each container has a reader on a virtual thread, which resumes after a restart or a
 * broken stream. The calling thread watches the pods and starts readers for new replicas.
 */
public final class LogFollower {
    private static final Duration WATCH_SLICE = Duration.ofHours(1);
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(2));

    private final Logs logs;
    private final Supplier<List<Logs.Source>> sources;
    private final String query;
    private final Consumer<Logs.Line> print;
    private final Set<String> followed = ConcurrentHashMap.newKeySet();

    /**
     * Creates a follower. {@code query} applies until a container's first line, and {@code print} must be thread-safe.
     */
    public LogFollower(Logs logs, Supplier<List<Logs.Source>> sources, String query, Consumer<Logs.Line> print) {
        this.logs = logs;
        this.sources = sources;
        this.query = query;
        this.print = print;
    }

    /**
     * Follows the logs until this thread is interrupted, which does not stop the readers. An API error is thrown only
     * while no log is being followed.
     */
    public void follow(ApiClient api, String pods) {
        int step = 1;
        while (!Thread.currentThread().isInterrupted()) {
            try {
                String version = api.collection(pods)
                        .path("metadata")
                        .path("resourceVersion")
                        .asText();
                startReaders();
                try (Changes changes = new Changes(api.watch(pods, version))) {
                    while (changes.next(WATCH_SLICE)
                            .filter(event -> !Changes.isEnd(event))
                            .isPresent()) {
                        startReaders();
                        step = 1;
                    }
                }
            } catch (StateMeshException e) {
                if (followed.isEmpty()) {
                    throw e; // No log is being followed, so report the error.
                }
            }
            LockSupport.parkNanos(BACKOFF.after(step++).toNanos());
        }
    }

    private void startReaders() {
        for (Logs.Source source : sources.get()) {
            if (followed.add(source.label())) {
                Thread.ofVirtual().name("logs " + source.label()).start(() -> read(source));
            }
        }
    }

    /** Reads one container's log until its replica is gone. */
    private void read(Logs.Source first) {
        LogPosition position = new LogPosition();
        Optional<Logs.Source> source = Optional.of(first);
        int step = 1;
        while (source.isPresent()) {
            AtomicBoolean anyNew = new AtomicBoolean();
            Instant from = position.resume();
            String where = from.equals(Instant.MIN) ? query : "&sinceTime=" + ApiPaths.encode(from.toString());
            try {
                logs.follow(source.get(), where + "&follow=true", line -> {
                    if (position.advance(line)) {
                        anyNew.set(true);
                        print.accept(line);
                    }
                });
                source = sources.get().stream()
                        .filter(one -> one.label().equals(first.label()))
                        .findFirst();
            } catch (StateMeshException e) {
                // The container is waiting, or the node is briefly unavailable. Retry.
            }
            step = anyNew.get() ? 1 : step + 1;
            LockSupport.parkNanos(BACKOFF.after(step).toNanos());
        }
        followed.remove(first.label());
    }
}
