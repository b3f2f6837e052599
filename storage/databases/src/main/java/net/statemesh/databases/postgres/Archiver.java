// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases.postgres;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.daemon.Backoff;
import net.statemesh.daemon.Daemon;
import net.statemesh.databases.declaration.Declaration;
import net.statemesh.databases.declaration.Status;
import net.statemesh.databases.engine.Messages;
import net.statemesh.databases.postgres.plan.ArchiveState;
import net.statemesh.databases.postgres.plan.BaseBackup;
import net.statemesh.databases.postgres.plan.Coverage;
import net.statemesh.databases.postgres.plan.Schedule;
import net.statemesh.databases.postgres.plan.Space;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Archives, backs up and verifies one run of a server in one repository. Only its own threads wait for the bucket. */
final class Archiver implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Archiver.class);
    private static final Duration LIST_INTERVAL = Duration.ofHours(1);
    private static final Duration LIST_INTERVAL_WHILE_FAILING = Duration.ofMinutes(1);
    private static final Duration LAST_WAL_LIMIT = Duration.ofSeconds(12);
    private static final Duration MARK_LIMIT = Duration.ofMinutes(1);
    private static final Duration MARK_POLL = Duration.ofMillis(100);

    private final Job listing =
            new Job("check of the bucket", new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(20)));
    private final Job backup = new Job("backup", new Backoff(Duration.ofSeconds(5), Duration.ofMinutes(30)));
    private final Job verification = new Job("test restore", new Backoff(Duration.ofMinutes(1), Duration.ofHours(6)));
    private final Server server;
    private final ArchiveLog log;
    private final ArchiveState.Destination destination;
    private final PgBackRest pgBackRest;
    private final Restores restores;
    private final ArchiveObjects bucket;
    private final WalTail tail;
    private final Marks marks;
    private final Daemon marking;
    private volatile Declaration.Backups policy;
    private volatile long listedMillis;

    Archiver(Server server, ArchiveLog log, PgBackRest pgBackRest, Restores restores, Declaration.Backups policy) {
        this.server = server;
        this.log = log;
        this.destination = log.state().destination();
        this.pgBackRest = pgBackRest;
        this.restores = restores;
        this.policy = policy;
        bucket = new ArchiveObjects(policy.repository());
        tail = new WalTail(bucket, policy.repository().passphrase());
        marks = new Marks(server, log, bucket, tail);
        marking = Daemon.startOnPlatformThread(
                "archive", Set.of(IOException.class), () -> marks.advance(this.policy.archiveRequest()));
    }

    /** Starts the job that is due. Jobs run one at a time, so a backup never expires what a test restore reads. */
    void reconcile(Declaration.Backups next, Space space) {
        policy = next;
        if (listing.isRunning() || backup.isRunning() || verification.isRunning()) {
            return;
        }
        long now = System.currentTimeMillis();
        Duration interval = marks.problem().isPresent() ? LIST_INTERVAL_WHILE_FAILING : LIST_INTERVAL;
        if (now - listedMillis > interval.toMillis() || listing.problem().isPresent()) {
            listing.start(null, this::list);
            return;
        }
        if (Schedule.verifies(next, log.state(), now) && verification.start(next.verifyRequest(), () -> verify(next))) {
            return;
        }
        Schedule.backup(next, log.state(), now)
                .filter(_ -> space.allowsBackup())
                .ifPresentOrElse(
                        type -> backup.start(next.backupRequest(), () -> backUp(type, next)), backup::forgetFailures);
    }

    private void list() throws IOException, InterruptedException {
        // This fails sooner than pgBackRest, and with a clearer message.
        Coverage published = bucket.readCoverage();
        ArchiveState.Destination prepared = log.state().prepared();
        pgBackRest.prepare(prepared.location().equals(destination.location()) && !prepared.equals(destination));
        log.requireNotBehind(published);
        recordBackups();
        pgBackRest.allowArchiving();
        marks.allow();
    }

    private void recordBackups() throws IOException, InterruptedException {
        List<BaseBackup> found = pgBackRest.list();
        log.update(state -> state.listed(destination, found));
        listedMillis = System.currentTimeMillis();
    }

    private void backUp(Schedule.BackupType type, Declaration.Backups wanted) throws IOException, InterruptedException {
        // After a failure, the bucket is checked until it responds, so that an outage does not lengthen the backoff.
        listedMillis = 0;
        log.requireNotBehind(bucket.readCoverage());
        pgBackRest.backUp(type, wanted.retentionDays());
        recordBackups();
        long start = System.nanoTime();
        while (log.state().awaitsMark() && System.nanoTime() - start < MARK_LIMIT.toNanos()) {
            Thread.sleep(MARK_POLL);
        }
        log.update(state -> state.backedUp(wanted.backupRequest()));
        LOG.info("The backup is complete.");
        for (Coverage.Span span : log.state().coverage().expired(log.state().backups())) {
            tail.remove(span);
        }
    }

    private void verify(Declaration.Backups wanted) throws IOException, InterruptedException {
        restores.verify(wanted.repository(), log.state().coverage().current().markMillis());
        log.update(state -> state.verified(wanted.verifyRequest(), System.currentTimeMillis()));
        LOG.info("The test restore succeeded.");
    }

    void yieldSpace() {
        verification.cancel("The database needed the space on its volume. Increase the database's size.");
    }

    /** A backup would wait for the discarded WAL, and could not start a recoverable range. */
    void noteGap() {
        backup.cancel("The bucket did not keep up with the changes.");
    }

    List<Status.Warning> warnings() {
        ArchiveState state = log.state();
        Optional<String> gap = state.discardedMillis() > 0
                        && !state.hasBackupSinceGap()
                        && !state.backups().isEmpty()
                ? Optional.of(
                        "Times between the last recoverable range and the next backup cannot be restored. That backup starts automatically.")
                : Optional.empty();
        return Stream.of(
                        warning(
                                Status.Problem.ARCHIVE_FAILING,
                                "Recent changes are not backed up.",
                                marks.problem().or(listing::problem)),
                        warning(
                                Status.Problem.ARCHIVE_GAP,
                                "The backups have a gap, because the volume had no space for more waiting uploads.",
                                gap),
                        warning(Status.Problem.BACKUP_FAILED, "The last backup failed.", backup.problem()),
                        warning(
                                Status.Problem.VERIFICATION_FAILED,
                                "The last test restore failed.",
                                verification.problem()))
                .flatMap(Optional::stream)
                .toList();
    }

    private static Optional<Status.Warning> warning(Status.Problem problem, String summary, Optional<String> detail) {
        return detail.map(text -> Messages.warning(problem, summary + " " + text));
    }

    /** Stops the server. If the bucket works, the recoverable range then ends at the shutdown. */
    void stopServer(Duration limit) throws IOException, InterruptedException {
        boolean works = marks.problem().or(listing::problem).isEmpty();
        stopThreads();
        if (works) {
            attempt(marks::beforeShutdown);
        }
        server.stop(works ? LAST_WAL_LIMIT : Duration.ZERO, limit);
        if (works) {
            attempt(marks::afterShutdown);
        }
    }

    private static void attempt(Job.Work work) throws InterruptedException {
        try {
            work.run();
        } catch (IOException e) {
            LOG.warn("The last changes are archived after the next start. {}", Messages.of(e));
        }
    }

    private void stopThreads() {
        marking.closeAndWait();
        Stream.of(listing, backup, verification)
                .forEach(job -> job.cancel("The server stopped, or its bucket changed."));
    }

    @Override
    public void close() {
        stopThreads();
        bucket.close();
    }
}
