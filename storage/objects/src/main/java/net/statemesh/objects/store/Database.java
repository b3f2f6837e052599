// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import net.statemesh.machine.Parts;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.S3Exception;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.sqlite.SQLiteErrorCode;

/**
 * The SQLite database. One thread applies all changes in order, and commits those that are waiting with a single sync.
 * Readers see only what is durable. After an I/O error other than a full disk, the state of the disk is unknown, so the
 * database refuses all further work.
 */
final class Database implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Database.class);
    private static final int READERS = 4;
    private static final int MAX_WAITING_CHANGES = 1024;
    private static final int MAX_CHANGES_PER_COMMIT = 128;
    private static final long MAX_LOG_BYTES = 16 << 20;
    private static final int WRITER_CACHE_KIBIBYTES = 8192;
    private static final int READER_CACHE_KIBIBYTES = 2048;

    /** A transaction. A runtime exception undoes it without affecting the others in its commit. */
    @FunctionalInterface
    interface Work<T> {
        T run(Sql sql) throws SQLException;
    }

    @FunctionalInterface
    interface Change {
        void run(Sql sql) throws SQLException;
    }

    private static final class Job<T> {
        final Work<T> work;
        final CompletableFuture<T> outcome = new CompletableFuture<>();
        Runnable announce = () -> {};

        Job(Work<T> work) {
            this.work = work;
        }

        void apply(Sql sql) throws SQLException {
            int actions = sql.afterCommit().size();
            sql.update("SAVEPOINT job");
            try {
                T result = work.run(sql);
                announce = () -> outcome.complete(result);
            } catch (RuntimeException e) {
                sql.update("ROLLBACK TO job");
                sql.afterCommit().subList(actions, sql.afterCommit().size()).clear();
                // A refusal can rest on an earlier change in this commit, so it also waits for the sync.
                announce = () -> outcome.completeExceptionally(e);
            }
            sql.update("RELEASE job");
        }
    }

    private final File log;
    private final Sql writer;
    /** The reader that was used last comes first, because its page cache is warm. */
    private final BlockingDeque<Sql> readers = new LinkedBlockingDeque<>(READERS);

    private final BlockingQueue<Job<?>> jobs = new ArrayBlockingQueue<>(MAX_WAITING_CHANGES);
    private final Thread committer =
            Thread.ofPlatform().name("objects-commit").daemon().unstarted(this::commitUntilClosed);
    private final CompletableFuture<Throwable> failure = new CompletableFuture<>();
    private volatile boolean isClosed;
    /** Only the committer uses it. */
    private boolean hasShrunk;

    /** The caller closes the connections after this database. */
    Database(Path file, boolean hasDataFiles, Parts connections) throws IOException {
        log = new File(file + "-wal");
        try {
            writer = connections.keep(new Sql(file, WRITER_CACHE_KIBIBYTES));
            Schema.prepare(writer, file, hasDataFiles);
            writer.script("PRAGMA wal_autocheckpoint = 2000; PRAGMA journal_size_limit = " + MAX_LOG_BYTES);
            // A killed process can leave a commit that is only in the page cache. It must be durable before a client
            // sees it, and before the files that it replaced are removed.
            writer.script("PRAGMA wal_checkpoint(TRUNCATE)");
            while (readers.size() < READERS) {
                readers.add(connections.keep(new Sql(file, READER_CACHE_KIBIBYTES)));
            }
        } catch (SQLException e) {
            throw new IOException(file + " cannot be opened: " + e.getMessage(), e);
        }
        committer.start();
    }

    /** Completes with the error that made the database unusable. */
    CompletableFuture<Throwable> failure() {
        return failure;
    }

    /** Runs queries on one snapshot. */
    <T> T read(Work<T> work) {
        return query(sql -> {
            sql.update("BEGIN");
            try {
                return work.run(sql);
            } finally {
                sql.update("COMMIT");
            }
        });
    }

    /**
     * Runs one query without the cost of an explicit transaction. SQLite keeps the query's snapshot until its result set
     * is closed, so queries inside its row mapper use the same snapshot.
     */
    <T> T query(Work<T> work) {
        Sql sql = borrowReader();
        try {
            return work.run(sql);
        } catch (SQLException e) {
            throw fail(e);
        } finally {
            readers.addFirst(sql);
        }
    }

    /** Returns when the change is durable. */
    <T> T write(Work<T> work) {
        Job<T> job = new Job<>(work);
        synchronized (jobs) {
            requireUsable();
            if (!jobs.offer(job)) {
                throw S3Error.SLOW_DOWN.with("More than " + MAX_WAITING_CHANGES + " changes are waiting for the disk.");
            }
        }
        try {
            return job.outcome.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    void change(Change change) {
        write(sql -> {
            change.run(sql);
            return true;
        });
    }

    /** Returns free pages to the file system, which happens only when the log is emptied. */
    void shrink(int pages) {
        change(sql -> {
            sql.script("PRAGMA incremental_vacuum(" + pages + ")");
            hasShrunk = true;
        });
    }

    private void commitUntilClosed() {
        List<Job<?>> batch = new ArrayList<>();
        while (!isClosed || !jobs.isEmpty()) {
            try {
                batch.add(jobs.take());
                commit(batch);
                batch.forEach(job -> job.announce.run());
                limitLog();
            } catch (SQLException | InterruptedException | RuntimeException | Error e) {
                S3Exception refusal = recover(e);
                batch.forEach(job -> job.outcome.completeExceptionally(refusal));
            }
            batch.clear();
            writer.afterCommit().clear();
        }
    }

    private void commit(List<Job<?>> batch) throws SQLException {
        if (failure.isDone()) {
            throw new IllegalStateException("The database has failed.");
        }
        writer.update("BEGIN IMMEDIATE");
        for (int i = 0; i < batch.size(); i++) {
            batch.get(i).apply(writer);
            jobs.drainTo(batch, MAX_CHANGES_PER_COMMIT - batch.size());
        }
        writer.update("COMMIT");
        writer.afterCommit().forEach(Runnable::run);
    }

    /** Overlapping readers can keep SQLite from ever restarting its log. This checkpoint waits for them. */
    private void limitLog() throws SQLException {
        if (hasShrunk || log.length() > MAX_LOG_BYTES) {
            hasShrunk = false;
            writer.script("PRAGMA wal_checkpoint(TRUNCATE)");
        }
    }

    /** A full disk leaves the database intact. Every other error is final. */
    private S3Exception recover(Throwable error) {
        if (error instanceof SQLException sql && sql.getErrorCode() == SQLiteErrorCode.SQLITE_FULL.code) {
            try {
                writer.forgetStatements();
                // SQLite may have rolled back already, and a savepoint is valid in either state.
                writer.script("SAVEPOINT recovery; ROLLBACK");
                return Space.full();
            } catch (SQLException e) {
                error.addSuppressed(e);
            }
        }
        return fail(error);
    }

    private S3Exception fail(Throwable error) {
        if (!failure.isDone()) {
            LOG.error("The database failed, and the server must restart.", error);
            failure.complete(error);
        }
        return unavailable();
    }

    private Sql borrowReader() {
        try {
            Sql sql = null;
            while (sql == null) {
                requireUsable();
                sql = readers.poll(1, TimeUnit.SECONDS);
            }
            return sql;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unavailable();
        }
    }

    private void requireUsable() {
        if (isClosed || failure.isDone()) {
            throw unavailable();
        }
    }

    private static S3Exception unavailable() {
        return S3Error.SERVICE_UNAVAILABLE.with("The server is restarting. Try again.");
    }

    @Override
    public void close() {
        synchronized (jobs) {
            isClosed = true;
            if (!jobs.offer(new Job<>(sql -> true))) {
                LOG.debug("The queue is full, so the committer is awake.");
            }
        }
        try {
            committer.join();
            for (int i = 0; i < READERS; i++) {
                readers.take();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
