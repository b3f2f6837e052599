// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.maintenance;

import static java.util.Objects.requireNonNull;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.files.config.FilesErrors;
import net.statemesh.files.database.Engine;
import net.statemesh.files.database.RecordStore;
import net.statemesh.files.metadata.Transaction;
import net.statemesh.files.model.Errno;
import net.statemesh.files.model.ErrnoException;
import net.statemesh.files.model.FsckReport;
import net.statemesh.files.model.GcReport;
import net.statemesh.files.model.Request;
import net.statemesh.files.store.Blocks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the work on the bucket, on a schedule and on request. A failed request throws an {@link ErrnoException} whose
 * detail names the cause.
 */
public final class Maintenance {
    /** How often {@link #runDue} should be called. */
    public static final Duration POLL = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(Maintenance.class);
    private static final Duration BACKUP_INTERVAL = Duration.ofSeconds(60);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(10);
    private static final Duration GC_INTERVAL = Duration.ofHours(6);
    private static final Duration GC_GRACE = Duration.ofDays(1);
    private static final Duration COMPACTION_LIMIT = Duration.ofSeconds(30);
    private static final long COMPACT_AT_STAGED_BYTES = 16L << 20;

    /** Garbage collection needs about 200 bytes of memory per object. */
    private static final int MAX_OBJECTS_PER_PASS = 200_000;

    private interface Work<T> {
        T run() throws IOException;
    }

    private final RecordStore records;
    private final Engine engine;
    private final Blocks blocks;
    private final Clock clock;
    private final Backups backups;
    private final ReentrantLock compacting = new ReentrantLock();

    /** Garbage collection must not delete what a check's snapshot refers to. */
    private final ReentrantLock scanning = new ReentrantLock();

    private final Map<String, String> problems = new ConcurrentSkipListMap<>();
    private volatile long lastBackupMillis;
    private Instant nextBackup = Instant.MIN;
    private Instant nextGc;

    /** {@code onSuperseded} is called when another database has taken over the bucket. The service must then stop. */
    public Maintenance(
            RecordStore records, Engine engine, Blocks blocks, Clock clock, Consumer<StateMeshException> onSuperseded) {
        this.records = records;
        this.engine = engine;
        this.blocks = blocks;
        this.clock = clock;
        backups = new Backups(records, engine, new BackupFiles(blocks.store(), blocks.sealer()), onSuperseded);
        nextGc = clock.instant().plus(GC_INTERVAL);
    }

    /**
     * Writes the first backup of a new or rebuilt database, which makes it the bucket's owner before any client stores
     * data there.
     */
    public void claimBucket() {
        if (records.snapshot(BackupState::of).lastFull() == 0) {
            try {
                backups.run(true);
            } catch (IOException e) {
                throw FilesErrors.bucket(e);
            } catch (UncheckedIOException e) {
                throw FilesErrors.bucket(requireNonNull(e.getCause()));
            }
        }
    }

    public long lastBackupMillis() {
        return lastBackupMillis;
    }

    /** Returns why the last backup, compaction or garbage collection failed, or an empty string. */
    public String problem() {
        return String.join("; ", problems.values());
    }

    /** Packs and backs up when that is due. One thread calls it. */
    public void runDue() {
        Instant now = clock.instant();
        try {
            if (now.isAfter(nextBackup)) {
                nextBackup = now.plus(RETRY_INTERVAL);
                backUp(lastBackupMillis == 0);
                nextBackup = now.plus(BACKUP_INTERVAL);
            } else if (problems.isEmpty() && engine.call(Transaction::totals).stagedBytes() > COMPACT_AT_STAGED_BYTES) {
                compact();
            }
        } catch (ErrnoException e) {
            LOG.debug("Maintenance failed.", e);
        }
    }

    /**
     * Collects garbage when that is due. Another thread than that of {@link #runDue} calls it, so that a long run
     * delays no backup.
     */
    public void collectDue() {
        if (clock.instant().isAfter(nextGc)) {
            nextGc = clock.instant().plus(GC_INTERVAL);
            try {
                LOG.info(
                        "Garbage collection: {}",
                        collectGarbage(new Request.CollectGarbage(false, GC_GRACE.toMillis())));
            } catch (ErrnoException e) {
                LOG.debug("Garbage collection failed.", e);
            }
        }
    }

    public void backUp() {
        backUp(true);
    }

    /** The backup runs even if compaction fails, and then holds the staged data. */
    private void backUp(boolean verify) {
        try {
            compact();
        } finally {
            long started = clock.millis();
            recorded("The metadata backup", () -> {
                backups.run(verify);
                return true;
            });
            lastBackupMillis = started;
        }
    }

    private void compact() {
        compacting.lock();
        try {
            recorded("Compaction", () -> {
                new Compactor(records, engine, blocks, clock).run(COMPACTION_LIMIT);
                return true;
            });
        } finally {
            compacting.unlock();
        }
    }

    public FsckReport check(Request.Check request) {
        return exclusively(() -> translated(() -> records.snapshot(snapshot -> {
            try {
                return new Checker(snapshot, blocks, request.readData())
                        .run(request.path(), request.repair() ? engine : null);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        })));
    }

    public GcReport collectGarbage(Request.CollectGarbage request) {
        if (request.graceMillis() < 0) {
            throw Errno.EINVAL.because("the grace period is negative");
        }
        return exclusively(() -> recorded("Garbage collection", () -> {
            GcReport total = new GcReport(0, 0, 0, 0, 0, 0, request.dryRun());
            for (ObjectRange range : ObjectRange.split(blocks.store(), MAX_OBJECTS_PER_PASS)) {
                total = total.plus(new GarbageCollector(
                                records, engine, blocks.store(), backups, range, clock.millis(), request.graceMillis())
                        .run(request.dryRun()));
            }
            return total;
        }));
    }

    private <T> T exclusively(Supplier<T> work) {
        if (!scanning.tryLock()) {
            throw Errno.EAGAIN.because("another check or garbage collection is running");
        }
        try {
            return work.get();
        } finally {
            scanning.unlock();
        }
    }

    private <T> T recorded(String job, Work<T> work) {
        try {
            T result = translated(work);
            problems.remove(job);
            return result;
        } catch (ErrnoException e) {
            String problem = job + " failed: " + e.detail();
            if (!problem.equals(problems.put(job, problem))) {
                LOG.warn(problem);
            }
            throw e;
        }
    }

    private static <T> T translated(Work<T> work) {
        try {
            return work.run();
        } catch (IOException | StateMeshException e) {
            throw Errno.EIO.because(String.valueOf(e.getMessage()));
        } catch (UncheckedIOException e) {
            throw Errno.EIO.because(String.valueOf(requireNonNull(e.getCause()).getMessage()));
        }
    }
}
