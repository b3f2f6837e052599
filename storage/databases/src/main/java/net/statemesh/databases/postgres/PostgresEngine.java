// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases.postgres;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import net.statemesh.daemon.Daemon;
import net.statemesh.databases.declaration.AgentContract;
import net.statemesh.databases.declaration.Declaration;
import net.statemesh.databases.declaration.Status;
import net.statemesh.databases.engine.Engine;
import net.statemesh.databases.engine.Messages;
import net.statemesh.databases.engine.Pod;
import net.statemesh.databases.postgres.plan.ArchiveState;
import net.statemesh.databases.postgres.plan.Settings;
import net.statemesh.databases.postgres.plan.Space;
import org.jspecify.annotations.Nullable;

/** Keeps a PostgreSQL server running as declared. Once the volume has a database, no step waits for a bucket. */
public final class PostgresEngine implements Engine {
    private static final Duration STOP_LIMIT = Duration.ofSeconds(AgentContract.GRACE_SECONDS - 10);
    private static final String DISK_FULL =
            "The volume is almost full, so the database is read-only. Increase its size, or run"
                    + " SET default_transaction_read_only = off and drop or truncate tables."
                    + " Writes resume shortly after there is enough free space.";

    private static final String END_WRITERS =
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE backend_xid IS NOT NULL AND usename <> 'postgres'";

    private record Target(Declaration.Repository repository, int major) {}

    private final Pod pod;
    private final Path versions;
    private final List<Integer> majors;
    private final Volume volume;
    private final ArchiveLog log;
    private final Restores restores;
    private final Creation creation;
    private final MajorUpgrade upgrade;
    private final Job checkpoint = new Job("checkpoint", Daemon.BACKOFF);
    private final Job reserve = new Job("allocation of the reserve", Daemon.BACKOFF);
    private List<Declaration.Login> logins = List.of();
    private @Nullable PgBackRest pgBackRest;
    private volatile @Nullable Target target;
    private volatile @Nullable Server server;
    private volatile @Nullable Archiver archiver;
    private volatile Status.Phase phase = Status.Phase.STARTING;
    private volatile String version = "";
    private volatile boolean readOnly;
    private volatile @Nullable String upgradeFailure;
    private volatile @Nullable String collationFailure;
    private volatile @Nullable Long restoredToMillis;

    /** Expects the programs of each major version in {@code versions/MAJOR/bin}. */
    public PostgresEngine(Pod pod, Path versions) throws IOException {
        this(pod, versions, Volume::spaceOf);
    }

    PostgresEngine(Pod pod, Path versions, Function<Path, Space> measure) throws IOException {
        this.pod = pod;
        this.versions = versions;
        majors = Programs.installed(versions);
        if (majors.isEmpty()) {
            throw new IOException(versions + " has no version of PostgreSQL.");
        }
        volume = new Volume(pod.data(), measure);
        log = new ArchiveLog(volume);
        restores = new Restores(volume, versions, pod.run().resolve("restore"));
        creation = new Creation(volume, versions, restores);
        upgrade = new MajorUpgrade(volume, versions, pod.run().resolve("upgrade"));
    }

    @Override
    public void reconcile(Declaration declaration) throws IOException, InterruptedException {
        if (volume.major().isEmpty()) {
            create(declaration);
        }
        Server running = run(declaration);
        while (mustUpgrade(declaration, running.programs().major())) {
            upgrade.run(declaration, running, () -> stop(Status.Phase.UPGRADING, Programs.LONG));
            running = run(declaration);
        }
        Declaration.Backups backups = declaration.backups();
        if (backups != null && pgBackRest != null) {
            if (archiver == null) {
                archiver = new Archiver(running, log, pgBackRest, restores, backups);
            }
            archiver.reconcile(backups, volume.space());
        }
        if (!logins.equals(declaration.logins())) {
            Catalog.setLogins(running, declaration.logins());
            logins = declaration.logins();
        }
        phase = Status.Phase.READY;
    }

    private void create(Declaration declaration) throws IOException, InterruptedException {
        if (declaration.initialized()) {
            throw new IOException(
                    "The volume no longer has the database's files. Restore a backup into a new database.");
        }
        if (declaration.restore() == null) {
            creation.initialize(declaration.majorVersion() == 0 ? majors.getLast() : declaration.majorVersion());
        } else {
            creation.restore(declaration.restore(), next -> phase = next);
        }
    }

    private boolean mustUpgrade(Declaration declaration, int major) {
        boolean differs = declaration.majorVersion() != 0 && declaration.majorVersion() != major;
        // An upgrade would record the new collation versions for indexes that were not rebuilt.
        Optional<String> obstacle = differs
                ? upgrade.obstacle(declaration, major).or(() -> Optional.ofNullable(collationFailure))
                : Optional.empty();
        upgradeFailure = obstacle.map(text -> "The database still runs PostgreSQL " + major + ". " + text)
                .orElse(null);
        return differs && obstacle.isEmpty();
    }

    private Server run(Declaration declaration) throws IOException, InterruptedException {
        int major = volume.major().orElseThrow();
        Server running = server;
        if (running != null && !running.isAlive()) {
            running = null;
        }
        if (running == null) {
            phase = Status.Phase.STARTING;
            closeArchiver();
        }
        protectVolume(volume.cluster(major), running);
        direct(declaration.backups(), major);
        Map<String, String> settings = settings();
        if (running == null) {
            running =
                    new Server(Programs.of(versions, major), volume.cluster(major), pod.run(), pod.address(), settings);
            server = running;
        }
        if (phase != Status.Phase.READY) {
            finishStart(running);
        }
        running.configure(settings);
        return running;
    }

    private Map<String, String> settings() throws IOException {
        return Settings.serving(
                pod.memoryBytes(), volume.space(), pgBackRest == null ? "true" : pgBackRest.archiveCommand(), readOnly);
    }

    private void finishStart(Server started) throws IOException, InterruptedException {
        started.awaitReady();
        version = started.sql("SELECT split_part(current_setting('server_version'), ' ', 1)");
        restoredToMillis = creation.restoredToMillis().orElse(null);
        volume.removeVersionsBefore(started.programs().major());
        try {
            Catalog.refreshCollations(started);
            collationFailure = null;
        } catch (IOException e) {
            collationFailure = "Indexes with ICU collations could not be rebuilt for the new image. " + Messages.of(e);
        }
    }

    private void protectVolume(Path cluster, @Nullable Server running) throws IOException, InterruptedException {
        if (!volume.space().hasSpare()) {
            Optional.ofNullable(archiver).ifPresent(Archiver::yieldSpace);
        } else if (running != null && !volume.hasReserve() && !reserve.isRunning()) {
            // An allocation that fails or hangs must not delay the checks below.
            reserve.start(null, volume::allocateReserve);
        }
        Space space = volume.space();
        boolean wasReadOnly = readOnly;
        readOnly = space.isReadOnly(wasReadOnly);
        if (running != null && readOnly && !wasReadOnly) {
            // A transaction that filled the volume would crash the server, which would then never remove its files.
            running.sql(END_WRITERS);
        }
        if (running != null && readOnly) {
            // The later steps write to the volume, so they can fail when it is full.
            running.configure(settings());
        }
        // A running server could use up the reserve before it needs it.
        if (running == null && space.needsReserve()) {
            reserve.cancel("The server needs the space.");
            volume.releaseReserve();
        }
        List<String> queue = ArchiveLog.queue(cluster);
        if (space.mustDiscard(queue.size())) {
            log.discard(cluster, queue);
            Optional.ofNullable(archiver).ifPresent(Archiver::noteGap);
            if (running != null && !checkpoint.isRunning()) {
                checkpoint.start(null, () -> running.sql("postgres", "CHECKPOINT", Programs.LONG));
            }
        }
    }

    /** Records a change of the archive before the server can act on it. */
    private void direct(Declaration.@Nullable Backups backups, int major) throws IOException {
        Target next = backups == null ? null : new Target(backups.repository(), major);
        ArchiveState.Destination destination = next == null
                ? ArchiveState.Destination.NONE
                : new ArchiveState.Destination(next.repository().location(), major);
        if (!Objects.equals(next, target) || !destination.equals(log.state().destination())) {
            closeArchiver();
            log.update(state -> state.directedTo(destination, System.currentTimeMillis()));
            pgBackRest = next == null
                    ? null
                    : new PgBackRest(
                            next.repository(),
                            volume.cluster(major),
                            pod.run(),
                            pod.address().getPort());
            target = next;
        }
    }

    @Override
    public Status.Server status() {
        Server running = server;
        Status.Phase current = phase;
        List<Status.Warning> warnings = new ArrayList<>();
        if (readOnly) {
            warnings.add(Messages.warning(Status.Problem.DISK_FULL, DISK_FULL));
        }
        Optional.ofNullable(upgradeFailure)
                .or(() -> Optional.ofNullable(collationFailure))
                .ifPresent(text -> warnings.add(Messages.warning(Status.Problem.UPGRADE_FAILED, text)));
        Optional.ofNullable(archiver).ifPresent(active -> warnings.addAll(active.warnings()));
        return new Status.Server(
                current == Status.Phase.READY && (running == null || !running.isAlive())
                        ? Status.Phase.STARTING
                        : current,
                version,
                majors,
                warnings,
                target == null ? null : log.state().report(),
                restoredToMillis);
    }

    private void stop(Status.Phase next, Duration limit) throws IOException, InterruptedException {
        phase = next;
        try {
            if (archiver != null) {
                archiver.stopServer(limit);
            } else if (server != null) {
                server.stop(Duration.ZERO, limit);
            }
        } finally {
            closeArchiver();
        }
    }

    private void closeArchiver() {
        Optional.ofNullable(archiver).ifPresent(Archiver::close);
        archiver = null;
    }

    @Override
    public void close() {
        reserve.cancel("The agent is stopping.");
        try {
            stop(Status.Phase.STARTING, STOP_LIMIT);
        } catch (IOException e) {
            // The JDK's logging has already stopped in a shutdown hook.
            System.err.println(Messages.of(e));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
