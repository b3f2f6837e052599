// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import net.statemesh.api.volume.VolumeSpec;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.volumes.source.Storage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes each volume's backup once a day, and when its owner asks. */
public final class Backups implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Backups.class);
    private static final Duration DAILY = Duration.ofDays(1);
    private static final Duration AFTER_FAILURE = Duration.ofMinutes(15);

    /** Each of another project: a slow bucket holds up only its owner, and no two write into one folder. */
    private static final int MAX_RUNNING = 3;

    /**
     * A volume that is to have backups.
     *
     * @param isRestoredFrom whether a backup of this name is being read, and has to stay
     */
    public record Order(
            String project,
            String volume,
            VolumeSpec.Backup wanted,
            Callable<String> key,
            Callable<Repository> repository,
            Predicate<String> isRestoredFrom) {}

    private final Storage storage;
    private final Clock clock;
    private final Map<String, VolumeStatus.Backup> outcomes = new HashMap<>();
    private final Map<String, Thread> running = new HashMap<>();

    public Backups(Storage storage, Clock clock) {
        this.storage = storage;
        this.clock = clock;
    }

    /** Whether a snapshot of this name is only there for a backup. */
    public static boolean isTool(String snapshot) {
        return snapshot.equals(BackupRun.SNAPSHOT);
    }

    public static boolean isTrial(String volume) {
        return volume.startsWith(BackupRun.TRIAL);
    }

    /** Then all such snapshots and trial volumes are left over from a process before. */
    public synchronized boolean isIdle() {
        running.values().removeIf(thread -> !thread.isAlive());
        return running.isEmpty();
    }

    /** Begins one if it is due; says what came of the last. */
    public synchronized VolumeStatus.Backup tend(Order order, VolumeStatus.@Nullable Backup stored) {
        VolumeStatus.Backup last = Optional.ofNullable(outcomes.get(order.volume))
                .or(() -> Optional.ofNullable(stored))
                .filter(known -> known.url().equals(order.wanted.url()))
                .orElse(new VolumeStatus.Backup(order.wanted.url(), "", "", "", List.of(), 0, ""));
        if (isDue(order.wanted, last)
                && (isIdle() || (running.size() < MAX_RUNNING && !running.containsKey(order.project)))) {
            running.put(
                    order.project,
                    Thread.ofPlatform()
                            .daemon()
                            .name("backup " + order.volume)
                            .start(() -> note(order.volume, attempt(order, last))));
        }
        return last;
    }

    private boolean isDue(VolumeSpec.Backup wanted, VolumeStatus.Backup last) {
        return last.attemptedAt().isEmpty()
                || !last.nonce().equals(wanted.nonce())
                || !clock.instant()
                        .isBefore(Instant.parse(last.attemptedAt())
                                .plus(last.failure().isEmpty() ? DAILY : AFTER_FAILURE));
    }

    private synchronized void note(String volume, VolumeStatus.Backup outcome) {
        outcomes.put(volume, outcome);
    }

    /** Old backups go only when a newer one is proven. */
    private VolumeStatus.Backup attempt(Order order, VolumeStatus.Backup last) {
        Instant begun = now();
        String name = Repository.nameOf(order.volume, begun);
        List<String> names = new ArrayList<>(last.names());
        AtomicLong sentBytes = new AtomicLong(last.sentBytes());
        String provenAt = last.provenAt();
        String failure = "";
        try (Repository repository = order.repository.call()) {
            new BackupRun(storage, repository, order.volume, name).run(order.key.call(), sent -> {
                sentBytes.set(sent);
                names.add(name);
            });
            provenAt = now().toString();
            repository.prune(repository.namesOf(order.volume).reversed().stream()
                    .filter(other -> !other.equals(name))
                    .skip(order.wanted.keep() - 1L)
                    .filter(order.isRestoredFrom.negate())
                    .toList());
            List<String> kept = repository.namesOf(order.volume);
            names.clear();
            names.addAll(kept);
        } catch (Exception e) {
            failure = Objects.requireNonNullElse(e.getMessage(), e.toString());
        }
        LOG.info("event=backup name={} sentBytes={} failure=\"{}\"", name, sentBytes, failure);
        return new VolumeStatus.Backup(
                last.url(), order.wanted.nonce(), begun.toString(), failure, names, sentBytes.get(), provenAt);
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }

    @Override
    public synchronized void close() {
        running.values().forEach(Thread::interrupt);
    }
}
