// SPDX-License-Identifier: Apache-2.0
package net.statemesh.daemon;

import java.time.Duration;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A background loop on its own thread. Anything that an iteration throws is logged, and the loop continues
 * after a backoff. Only {@link #close()} stops it, because a dead loop would leave a process that looks healthy but
 * does only part of its work.
 */
public final class Daemon implements AutoCloseable {
    /** The delays after failed iterations. */
    public static final Backoff BACKOFF = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(10));

    /** One iteration of the loop. */
    @FunctionalInterface
    public interface Turn {
        /**
         * Runs once and returns the delay before the next iteration. It may block. Closing interrupts it without
         * waiting.
         */
        Duration take() throws Exception;
    }

    /** Sleeps between iterations; tests replace it. */
    @FunctionalInterface
    interface Rest {
        void take(Duration duration) throws InterruptedException;
    }

    private static final Logger LOG = LoggerFactory.getLogger(Daemon.class);

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

    private final String name;
    private final Set<Class<? extends Exception>> foreseen;
    private final Turn turn;
    private final Rest rest;
    private final Thread thread;
    private volatile boolean closed;
    private int failuresInARow;
    private String lastFailure = "";

    private Daemon(String name, Set<Class<? extends Exception>> foreseen, Turn turn, Rest rest, Thread.Builder kind) {
        this.name = name;
        this.foreseen = foreseen;
        this.turn = turn;
        this.rest = rest;
        this.thread = kind.name(name).unstarted(this::run);
    }

    /**
     * Starts the loop on a virtual thread.
     *
     * @param name names the thread and its log lines
     * @param foreseen expected failures, such as an unavailable API server, which are logged without a stack trace
     */
    public static Daemon start(String name, Set<Class<? extends Exception>> foreseen, Turn turn) {
        return start(name, foreseen, turn, Thread::sleep);
    }

    /** Starts a loop that computes for long, which would keep a carrier from the other virtual threads. */
    public static Daemon startOnPlatformThread(String name, Set<Class<? extends Exception>> foreseen, Turn turn) {
        return new Daemon(
                        name, foreseen, turn, Thread::sleep, Thread.ofPlatform().daemon())
                .started();
    }

    static Daemon start(String name, Set<Class<? extends Exception>> foreseen, Turn turn, Rest rest) {
        return new Daemon(name, foreseen, turn, rest, Thread.ofVirtual()).started();
    }

    private Daemon started() {
        thread.start();
        return this;
    }

    private void run() {
        while (!closed) {
            Duration pause = attempt();
            try {
                if (!closed && pause.isPositive()) {
                    rest.take(pause);
                }
            } catch (InterruptedException e) {
                // The loop condition detects a close. Any other interrupt only shortens the delay.
                LOG.trace("daemon={} interrupted", name, e);
            }
        }
    }

    private Duration attempt() {
        try {
            Duration pause = turn.take();
            if (failuresInARow > 0) {
                LOG.info("daemon={} recovered after failures={}", name, failuresInARow);
            }
            failuresInARow = 0;
            lastFailure = "";
            return pause;
        } catch (Throwable failure) {
            failuresInARow++;
            Duration pause = BACKOFF.after(failuresInARow);
            if (!closed) {
                record(failure, pause);
            }
            return pause;
        }
    }

    /** Logs repetitions of the same failure only at debug level. */
    private void record(Throwable failure, Duration pause) {
        String text = failure.toString();
        if (text.equals(lastFailure)) {
            LOG.debug("daemon={} failures={} cause=\"{}\"", name, failuresInARow, text, failure);
        } else if (foreseen.stream().anyMatch(type -> type.isInstance(failure))) {
            LOG.warn("daemon={} failed, retrying in {} ms: {}", name, pause.toMillis(), text);
        } else {
            LOG.error("daemon={} failed, retrying in {} ms", name, pause.toMillis(), failure);
        }
        lastFailure = text;
    }

    /** Interrupts the current iteration without waiting for it. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }

    /** Closes the loop, and waits a few seconds at most for its iteration to release what it holds. */
    public void closeAndWait() {
        close();
        awaitEnd(thread);
    }

    /** Waits a few seconds at most for a thread. A closed socket keeps its port until its blocked reader returns. */
    public static void awaitEnd(Thread thread) {
        try {
            if (!thread.join(CLOSE_TIMEOUT)) {
                LOG.warn("thread={} still runs after it was closed", thread.getName());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
