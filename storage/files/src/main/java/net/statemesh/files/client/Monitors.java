// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.client;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import net.statemesh.files.model.Errno;

/** Waits on an object's monitor with a time limit. */
final class Monitors {
    private Monitors() {}

    /** Returns whether the condition holds. The thread that makes it true must notify the monitor. */
    static boolean await(Object monitor, BooleanSupplier condition, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        synchronized (monitor) {
            while (!condition.getAsBoolean()) {
                long remaining = deadline - System.nanoTime();
                if (remaining <= 0) {
                    return false;
                }
                try {
                    TimeUnit.NANOSECONDS.timedWait(monitor, remaining);
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                    throw Errno.EINTR.exception();
                }
            }
            return true;
        }
    }
}
