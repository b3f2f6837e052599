// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.backup;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import net.statemesh.api.volume.RestoreStatus;
import net.statemesh.api.volume.VolumeSpec;
import net.statemesh.api.volume.VolumeStatus;
import net.statemesh.api.volume.VolumeStatus.BackupProgress;
import net.statemesh.volumes.source.SnapshotSource;
import net.statemesh.volumes.source.Storage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Schedules a backup of each configured volume daily, on request, and 15 minutes after a failure. Thread-safe. Only
 * {@link #tend} starts backups, each on its own thread, and one at a time per project and per folder.
 */
public final class Backups implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Backups.class);
    private static final Duration DAILY = Duration.ofDays(1);
    private static final Duration AFTER_FAILURE = Duration.ofMinutes(15);

    /** Each running backup belongs to a different project, so one project cannot block all others. */
    private static final int MAX_RUNNING = 3;

    /**
     * A volume that needs backups.
     *
     * @param isRestoredFrom whether a restore is reading the backup of this name, which must then be kept
     */
    public record Order(
            String project,
            String volume,
            VolumeSpec.Backup wanted,
            Callable<String> key,
            Callable<Repository> repository,
            Predicate<String> isRestoredFrom,
            Details details) {
        /** For a volume that is known by its id alone. */
        public Order(
                String project,
                String volume,
                VolumeSpec.Backup wanted,
                Callable<String> key,
                Callable<Repository> repository,
                Predicate<String> isRestoredFrom) {
            this(project, volume, wanted, key, repository, isRestoredFrom, new Details(volume, "", null, _ -> true));
        }
    }

    /**
     * What a backup records about its volume, for disaster recovery.
     *
     * @param restore the restore that created the volume
     * @param volumeExists whether this zone has a volume with that id which is not deleted
     */
    public record Details(
            String name, String storageClass, @Nullable RestoreStatus restore, Predicate<String> volumeExists) {}

    private final Storage storage;
    private final Clock clock;
    private final Map<String, VolumeStatus.Backup> outcomes = new HashMap<>();
    private final Map<String, BackupProgress> progress = new ConcurrentHashMap<>();
    private final Map<Thread, Order> running = new HashMap<>();

    public Backups(Storage storage, Clock clock) {
        this.storage = storage;
        this.clock = clock;
    }

    /** Whether a snapshot of this name exists only for a backup. */
    public static boolean isTool(String snapshot) {
        return snapshot.equals(BackupSnapshot.NAME);
    }

    /** Whether this is a temporary volume that an earlier release used for verification, and may have left behind. */
    public static boolean isTrial(String volume) {
        return volume.startsWith("trial-");
    }

    /** Whether no backup is running. */
    public synchronized boolean isIdle() {
        running.keySet().removeIf(thread -> !thread.isAlive());
        return running.isEmpty();
    }

    /** Empty unless a backup of the volume is running. */
    public Optional<BackupProgress> progress(String volume) {
        return Optional.ofNullable(progress.get(volume));
    }

    /** Starts a backup if one is due, and returns the result of the last attempt. */
    public synchronized VolumeStatus.Backup tend(Order order, VolumeStatus.@Nullable Backup stored) {
        VolumeStatus.Backup last = Optional.ofNullable(outcomes.get(order.volume))
                .or(() -> Optional.ofNullable(stored))
                .filter(known -> known.url().equals(order.wanted.url()))
                .orElse(new VolumeStatus.Backup(order.wanted.url(), "", "", "", List.of(), 0, ""));
        if (isDue(order.wanted, last, clock.instant()) && (isIdle() || mayRunBesideOthers(order))) {
            running.put(
                    Thread.ofPlatform()
                            .daemon()
                            .name("backup " + order.volume)
                            .start(() -> finish(order.volume, attempt(order, last))),
                    order);
        }
        return last;
    }

    private boolean mayRunBesideOthers(Order order) {
        return running.size() < MAX_RUNNING
                && running.values().stream()
                        .noneMatch(other -> other.project.equals(order.project)
                                || other.wanted.url().equals(order.wanted.url()));
    }

    /** An attempt that lies in the future was made while the clock was wrong, and must not suspend the schedule. */
    static boolean isDue(VolumeSpec.Backup wanted, VolumeStatus.Backup last, Instant now) {
        if (last.attemptedAt().isEmpty() || !last.nonce().equals(wanted.nonce())) {
            return true;
        }
        Duration distance = Duration.between(Instant.parse(last.attemptedAt()), now);
        return distance.abs().compareTo(last.failure().isEmpty() ? DAILY : AFTER_FAILURE) >= 0;
    }

    private synchronized void finish(String volume, VolumeStatus.Backup outcome) {
        progress.remove(volume);
        outcomes.put(volume, outcome);
    }

    private VolumeStatus.Backup attempt(Order order, VolumeStatus.Backup last) {
        Instant begun = now();
        String nonce = order.wanted.nonce();
        try {
            BackupRun.Result made = backUp(order, begun);
            LOG.info("event=backup name={} sentBytes={} warning=\"{}\"", made.name(), made.sentBytes(), made.warning());
            return new VolumeStatus.Backup(
                    last.url(),
                    nonce,
                    begun.toString(),
                    "",
                    made.names(),
                    made.sentBytes(),
                    now().toString(),
                    made.warning());
        } catch (Exception e) {
            String failure = Objects.requireNonNullElse(e.getMessage(), e.toString());
            LOG.warn("event=backup-failed volume={} cause=\"{}\"", order.volume, failure);
            return new VolumeStatus.Backup(
                    last.url(), nonce, begun.toString(), failure, last.names(), last.sentBytes(), last.provenAt());
        }
    }

    /** The volume's reconciliation removes the snapshot afterwards, even if this process has exited in the meantime. */
    private BackupRun.Result backUp(Order order, Instant begun) throws Exception {
        try (Repository repository = order.repository.call();
                SnapshotSource snapshot = new BackupSnapshot(storage, order.volume).take(order.key.call())) {
            return new BackupRun(repository.folder(), order, step -> progress.put(order.volume, step))
                    .run(snapshot, snapshot::digest, begun);
        }
    }

    /** Whether a backup of this volume is running, and needs its snapshot. */
    public synchronized boolean isRunning(String volume) {
        return !isIdle() && running.values().stream().anyMatch(order -> order.volume.equals(volume));
    }

    private Instant now() {
        return clock.instant().truncatedTo(ChronoUnit.SECONDS);
    }

    @Override
    public synchronized void close() {
        running.keySet().forEach(Thread::interrupt);
    }
}
