// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vdf;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Turns SIGINT or SIGTERM into a flag that the computation polls. Its shutdown hook delays the exit for up to 20 s, so
 * that a checkpoint can be saved.
 */
final class StopRequest implements BooleanSupplier, AutoCloseable {
    private static final long GRACE_SECONDS = 20;

    private final CountDownLatch finished = new CountDownLatch(1);
    private final Thread hook = new Thread(this::stop, "vdf-stop");
    private volatile boolean stopped;

    StopRequest() {
        Runtime.getRuntime().addShutdownHook(hook);
    }

    @Override
    public boolean getAsBoolean() {
        return stopped;
    }

    /** Signals that the computation has finished, which lets a pending shutdown continue. */
    @Override
    public void close() {
        finished.countDown();
        if (!stopped) {
            try {
                Runtime.getRuntime().removeShutdownHook(hook);
            } catch (IllegalStateException e) {
                return; // The JVM is shutting down, and the hook will not block.
            }
        }
    }

    private void stop() {
        stopped = true;
        try {
            if (!finished.await(GRACE_SECONDS, TimeUnit.SECONDS)) {
                return; // The last periodic checkpoint remains.
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
