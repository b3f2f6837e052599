// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases.postgres;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import net.statemesh.databases.engine.Messages;
import net.statemesh.databases.postgres.plan.ArchiveState;
import net.statemesh.databases.postgres.plan.Coverage;
import org.jspecify.annotations.Nullable;

/** Extends the {@link Coverage}. Unlike {@code archive_timeout}, it finishes no segment early. */
final class Marks {
    /** A change waits for at most this long before its upload begins. */
    private static final long INTERVAL_MILLIS = 30_000;

    /** The time of a restore may be rounded up, or come from a clock that is ahead. */
    private static final long AFTER_REQUEST_MILLIS = 2_000;

    private static final long MAX_UPLOAD_MILLIS = 30_000;
    private static final long RETRY_MILLIS = 5_000;
    private static final Duration POLL = Duration.ofMillis(250);
    private static final Duration LAST_STEP_LIMIT = Duration.ofSeconds(2);

    /** Counts the transactions that have written and ended. */
    private static final String ENDED =
            "pg_snapshot_xmax(s)::text::bigint - (SELECT count(*) FROM pg_snapshot_xip(s)) FROM pg_current_snapshot() s;";

    /**
     * The time is after the snapshot, and the pause puts the commit after the time. Without the message, the commit would
     * not wait for the disk. The last row is the position of the last flushed byte.
     */
    private static final String MARK = "BEGIN; SELECT ceil(extract(epoch FROM clock_timestamp()) * 1000), " + ENDED
            + " SELECT pg_logical_emit_message(true, 'statemesh', '') FROM pg_sleep(0.002); COMMIT;"
            + " SELECT * FROM pg_walfile_name_offset(pg_current_wal_flush_lsn() - 1);";

    /** After three failures, PostgreSQL's archiver sleeps for a minute unless it gets a signal. */
    private static final String WAKE_ARCHIVER =
            "SELECT pg_reload_conf() FROM pg_stat_archiver WHERE last_failed_time > coalesce(last_archived_time, '-infinity')";

    private record Mark(Coverage.Span span, long endedTransactions, WalTail.Prefix flushed) {}

    private final Server server;
    private final ArchiveLog log;
    private final ArchiveObjects bucket;
    private final WalTail tail;
    private volatile @Nullable Mark pending;
    private volatile @Nullable String failure;
    private @Nullable Mark archived;
    private @Nullable String request;
    private volatile boolean allowed;
    private long checkedMillis;
    private long intervalMillis;

    Marks(Server server, ArchiveLog log, ArchiveObjects bucket, WalTail tail) {
        this.server = server;
        this.log = log;
        this.bucket = bucket;
        this.tail = tail;
    }

    /** Nothing happens until the folder is known to hold this volume's history. */
    void allow() {
        allowed = true;
    }

    /** Takes one step, and returns the delay before the next. */
    Duration advance(@Nullable String archiveRequest) throws IOException, InterruptedException {
        ArchiveState state = log.state();
        if (!allowed || state.backups().isEmpty()) {
            return POLL;
        }
        long now = System.currentTimeMillis();
        long waited = Math.abs(now - checkedMillis);
        boolean afterBackup =
                state.awaitsMark() && now >= state.backups().getLast().usableMillis();
        try {
            if (pending != null) {
                if (!confirm(ArchiveObjects.TIMEOUT) && waited >= RETRY_MILLIS) {
                    publish(state.coverage().current(), ArchiveObjects.TIMEOUT);
                    server.sql(WAKE_ARCHIVER);
                    checkedMillis = now;
                }
            } else if (afterBackup || waited >= intervalMillis || !Objects.equals(request, archiveRequest)) {
                if (afterBackup || !extendIfIdle(now)) {
                    mark(Programs.SHORT);
                }
                intervalMillis = Objects.equals(request, archiveRequest) ? INTERVAL_MILLIS : AFTER_REQUEST_MILLIS;
                request = archiveRequest;
                checkedMillis = now;
            }
        } catch (IOException e) {
            failure = Messages.of(e);
            throw e;
        }
        return POLL;
    }

    private boolean extendIfIdle(long nowMillis) throws IOException, InterruptedException {
        Mark last = archived;
        if (last == null
                || last.span().fromMillis() != log.state().coverage().current().fromMillis()
                || Long.parseLong(server.sql("SELECT " + ENDED)) != last.endedTransactions()) {
            return false;
        }
        publish(
                new Coverage.Span(last.span().fromMillis(), last.span().markMillis(), nowMillis),
                ArchiveObjects.TIMEOUT);
        return true;
    }

    private void mark(Duration limit) throws IOException, InterruptedException {
        long from = log.state().coverage().current().fromMillis();
        List<String> values = List.of(server.sql("postgres", MARK, limit).split("[|\n]", -1));
        long time = Long.parseLong(values.getFirst());
        log.noteMark(time);
        pending = new Mark(
                new Coverage.Span(from, time, time),
                Long.parseLong(values.get(1)) + 1,
                new WalTail.Prefix(values.get(values.size() - 2), Integer.parseInt(values.getLast()) + 1));
    }

    private boolean confirm(Duration timeout) throws IOException, InterruptedException {
        Mark mark = pending;
        if (mark == null
                || ArchiveLog.queue(server.folder()).stream()
                        .anyMatch(segment -> segment.compareTo(mark.flushed().segment()) <= 0)) {
            return false;
        }
        // If a segment was discarded instead, its span has already ended, keeps its tail and does not grow.
        if (mark.span().fromMillis() == log.state().coverage().current().fromMillis()) {
            tail.upload(mark.span(), server.folder(), mark.flushed(), timeout);
        }
        publish(mark.span(), timeout);
        archived = mark;
        pending = null;
        checkedMillis = mark.span().markMillis();
        return true;
    }

    /** The bucket comes first, so that the status never offers a time that a restore would refuse. */
    private void publish(Coverage.Span span, Duration timeout) throws IOException, InterruptedException {
        bucket.writeCoverage(log.state().coverage().with(span), timeout);
        log.update(state -> state.archived(span));
        failure = null;
    }

    void beforeShutdown() throws IOException, InterruptedException {
        if (allowed && !log.state().backups().isEmpty()) {
            mark(LAST_STEP_LIMIT);
        }
    }

    void afterShutdown() throws IOException, InterruptedException {
        confirm(LAST_STEP_LIMIT);
    }

    Optional<String> problem() {
        Mark mark = pending;
        boolean late = mark != null && System.currentTimeMillis() - mark.span().markMillis() > MAX_UPLOAD_MILLIS;
        return Optional.ofNullable(failure)
                .or(() -> late
                        ? Optional.of("Uploads are failing or too slow. See the database's log.")
                        : Optional.empty());
    }
}
