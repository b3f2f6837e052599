// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.shared;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.output.ErrorPage;
import net.statemesh.launcher.folder.JsonFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.process.Termination;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.supervisor.ComponentRecord;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.launcher.supervisor.RestartPause;
import org.jspecify.annotations.Nullable;

/** One component of a shared process, with the thread that runs its role. Only {@link #awaitExit} waits for that thread. */
final class ComponentThread {
    /** A role that is still starting does not see the signal, so it is interrupted after this time. */
    static final Duration INTERRUPT_AFTER = Duration.ofSeconds(5);

    static final Duration GIVE_UP_AFTER = Duration.ofSeconds(15);
    private static final int MAX_BIND_FAILURES = 3;
    private static final int MAX_CAUSES = 4;
    private static final long GRACE_MILLIS = 10_000;
    private static final Logger LOG = Logger.getLogger(ComponentThread.class.getName());

    private record Run(ComponentSpec spec, Thread thread, CountDownLatch stop, Instant since) {}

    private final String name;
    private final ZoneFolder folder;
    private final ComponentThreads.Roles roles;
    private final Clock clock;
    private final Instant created;
    private @Nullable Run run;
    private volatile @Nullable Throwable failure;
    private @Nullable Instant signalled;
    private boolean isInterrupted;
    private ComponentRecord.@Nullable Exit lastExit;
    private RestartPause pause = RestartPause.FRESH;
    private long notBeforeNanos = System.nanoTime();
    private int starts;
    private int restarts;
    private int bindFailures;

    ComponentThread(String name, ZoneFolder folder, ComponentThreads.Roles roles, Clock clock) {
        this.name = name;
        this.folder = folder;
        this.roles = roles;
        this.clock = clock;
        this.created = clock.instant();
    }

    /** @param wanted null if the component must not run */
    void reconcile(@Nullable ComponentSpec wanted) {
        if (run != null && run.thread().isAlive()) {
            if (!run.spec().equals(wanted)) {
                signal();
            }
            if (!isInterrupted && isStoppingFor(INTERRUPT_AFTER)) {
                isInterrupted = true;
                run.thread().interrupt();
            }
            return;
        }
        if (run != null) {
            ended(run);
        }
        if (wanted != null
                && System.nanoTime() - notBeforeNanos >= 0
                && wanted.canStart(starts > 0, Duration.between(created, clock.instant()))) {
            start(wanted);
        }
    }

    /**
     * Returns whether only a new process can help: the thread does not exit, or an address stays in use after the component has had it, which
     * means that an earlier run has left its socket open.
     */
    boolean needsNewProcess() {
        boolean isStuck = isStoppingFor(GIVE_UP_AFTER)
                || (run == null && bindFailures >= MAX_BIND_FAILURES && starts > bindFailures);
        if (isStuck) {
            log(Level.SEVERE, "event=exiting reason=\"the component cannot be restarted inside its process\"");
        }
        return isStuck;
    }

    private boolean isStoppingFor(Duration time) {
        return signalled != null && !clock.instant().isBefore(signalled.plus(time));
    }

    private void start(ComponentSpec spec) {
        if (starts++ == 0) {
            terminateOtherProcess();
        }
        CountDownLatch stop = new CountDownLatch(1);
        Thread thread = Thread.ofPlatform().name(name).unstarted(() -> runRole(spec, stop));
        run = new Run(spec, thread, stop, clock.instant());
        failure = null;
        save(ComponentRecord.started(spec, ProcessHandle.current().pid(), clock.instant(), restarts, lastExit));
        log(
                Level.INFO,
                "event=started process=" + spec.sharedProcess() + " pid="
                        + ProcessHandle.current().pid());
        thread.start();
    }

    /** Before an upgrade, the component may have had a process of its own. */
    private void terminateOtherProcess() {
        try {
            ComponentRecord.stored(folder, name)
                    .filter(record -> record.sharedProcess() == null && record.isAlive())
                    .ifPresent(record -> Termination.end(record.process(), GRACE_MILLIS));
        } catch (IOException e) {
            log(Level.WARNING, "event=record-not-read cause=\"" + e + "\"");
        }
    }

    private void runRole(ComponentSpec spec, CountDownLatch stop) {
        ComponentLog.assign(folder, name, roles.loggers(spec.command().getFirst()));
        try {
            RoleLife.endingWith(stop, () -> {
                roles.run(spec.command());
                return true;
            });
        } catch (StateMeshException e) {
            failure = e;
            LOG.warning(ErrorPage.text(e, false));
        } catch (Throwable e) {
            failure = e;
            LOG.log(e instanceof InterruptedException ? Level.FINE : Level.SEVERE, "event=failed", e);
        }
    }

    private void ended(Run ended) {
        Throwable cause = failure;
        String reason = signalled != null ? "stopped" : cause == null ? "exited" : "failed: " + describe(cause);
        if (signalled == null) {
            restarts++;
            pause = pause.afterLifeOf(
                    Duration.between(ended.since(), clock.instant()).toMillis());
        } else {
            pause = RestartPause.FRESH;
        }
        bindFailures = reason.contains("Address already in use") ? bindFailures + 1 : 0;
        notBeforeNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(pause.delayMillis());
        lastExit = new ComponentRecord.Exit(clock.instant().toString(), reason);
        log(signalled == null ? Level.WARNING : Level.INFO, "event=ended reason=\"" + reason + "\"");
        save(ComponentRecord.started(ended.spec(), 0, ended.since(), restarts, null)
                .ended(lastExit));
        run = null;
        signalled = null;
        isInterrupted = false;
    }

    private static String describe(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .map(cause -> cause.toString().lines().findFirst().orElse(""))
                .collect(Collectors.joining(" < "));
    }

    void signal() {
        if (run != null && signalled == null) {
            signalled = clock.instant();
            run.stop().countDown();
        }
    }

    void awaitExit(Instant deadline) {
        try {
            if (run != null && !run.thread().join(Duration.between(Instant.now(), deadline))) {
                log(Level.WARNING, "event=closing-took-too-long");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void save(ComponentRecord record) {
        try {
            JsonFile.write(folder.componentRecord(name), record);
        } catch (IOException | StateMeshException e) {
            log(Level.SEVERE, "event=record-not-written cause=\"" + e + "\"");
        }
    }

    private void log(Level level, String message) {
        LogRecord entry = new LogRecord(level, "component=" + name + " " + message);
        entry.setLoggerName(LOG.getName());
        ComponentLog.write(folder, name, entry);
    }
}
