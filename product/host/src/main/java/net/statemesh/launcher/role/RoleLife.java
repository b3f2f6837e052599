// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.role;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Level;
import java.util.logging.Logger;
import net.statemesh.machine.Parts;
import org.jspecify.annotations.Nullable;

/**
 * How long a process of the zone lives: until SIGTERM, SIGINT or SIGHUP. What was opened after it is closed before it, and the
 * process waits for that.
 */
public final class RoleLife implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(RoleLife.class.getName());
    private static final long CLOSING_SECONDS = 10;

    private static final ScopedValue<CountDownLatch> STOP = ScopedValue.newInstance();
    private final CountDownLatch signalled = STOP.orElse(new CountDownLatch(1));
    private final CountDownLatch closed = new CountDownLatch(1);
    private final AtomicReference<@Nullable Throwable> failed = new AtomicReference<>();
    private final Parts parts = new Parts();

    public RoleLife() {
        if (!STOP.isBound()) {
            parts.keep(IdleHeap.start());
            Runtime.getRuntime().addShutdownHook(new Thread(this::signal, "signal"));
        }
    }

    /** Runs a role inside a shared process, where its life ends with {@code stop} instead of a signal. */
    public static void endingWith(CountDownLatch stop, Callable<?> role) throws Exception {
        ScopedValue.where(STOP, stop).call(role::call);
    }

    public boolean isSignalledWithin(Duration time) throws InterruptedException {
        return signalled.await(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    public void untilSignalled() throws InterruptedException {
        signalled.await();
    }

    /** The same, and it ends with what {@code part} failed with: the supervisor starts the process again. */
    public void untilSignalledOrFailed(CompletableFuture<?> part) throws InterruptedException {
        CompletableFuture<?> _ = part.exceptionally(failure -> {
            failed.set(failure);
            signalled.countDown();
            return null;
        });
        signalled.await();
        Throwable failure = failed.get();
        if (failure != null) {
            throw new IllegalStateException("a part of this component failed", failure);
        }
    }

    private void signal() {
        signalled.countDown();
        try {
            if (!closed.await(CLOSING_SECONDS, TimeUnit.SECONDS)) {
                LOG.log(Level.WARNING, "event=closing-took-too-long limit_s={0}", CLOSING_SECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        parts.close();
        closed.countDown();
    }
}
