// SPDX-License-Identifier: Apache-2.0
package net.statemesh.tower;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.LockSupport;

/**
 * Pauses one thread while it competes for a CPU, because its nice value has no effect on other cgroups.
 *
 * <p>At nice 19, the thread would also stall the JVM's safepoints, and with them the heartbeats.
 */
final class CpuYield {
    static final long MAX_PAUSE_NANOS = 1_000_000_000;

    /** The thread behaves as if its CPU weight were divided by this. */
    private static final int DIVISOR = 10;

    /** Starts with the thread's total time on a CPU and in the run queue, in nanoseconds. */
    private static final Path STATISTICS = Path.of("/proc/thread-self/schedstat");

    private long ranNanos;
    private long waitedNanos;

    /**
     * Multiplies the time in the run queue by {@link #DIVISOR}, but leaves the thread two thirds of a CPU. A proof can need
     * half a slot of CPU time, and must still be on time.
     */
    static long pauseNanos(long ranNanos, long waitedNanos) {
        long pause = Math.min((DIVISOR - 1) * waitedNanos, ranNanos / 2 - waitedNanos);
        return Math.clamp(pause, 0, MAX_PAUSE_NANOS);
    }

    /** Pauses for the work since the last call. */
    void pause() {
        try {
            String[] totals = Files.readString(STATISTICS).split(" ", -1);
            long ran = Long.parseLong(totals[0]);
            long waited = Long.parseLong(totals[1]);
            LockSupport.parkNanos(pauseNanos(ran - ranNanos, waited - waitedNanos));
            ranNanos = ran;
            waitedNanos = waited;
        } catch (IOException _) {
            // On a kernel without these statistics, only the nice value applies.
        }
    }
}
