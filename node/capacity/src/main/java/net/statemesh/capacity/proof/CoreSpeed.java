// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import net.statemesh.vdf.Backend;
import net.statemesh.vdf.Evaluation;
import net.statemesh.vdf.Statement;

/** Measures this machine in the unit of a zone's core speed: VDF squarings per second with a 1024-bit discriminant. */
public final class CoreSpeed {
    private static final int ROUNDS = 15;
    private static final int SQUARINGS_PER_ROUND = 3000;

    private CoreSpeed() {}

    /** Returns the speed of one thread. It counts CPU time, so other work on the machine has little effect. */
    public static long measure() {
        // A virtual thread has no CPU clock.
        return CompletableFuture.supplyAsync(CoreSpeed::median, Thread.ofPlatform()::start)
                .join();
    }

    private static long median() {
        ThreadMXBean clock = ManagementFactory.getThreadMXBean();
        Statement statement = new CpuWork(1, (long) ROUNDS * SQUARINGS_PER_ROUND).statement(CpuWork.GROUP.generator());
        Evaluation evaluation = Evaluation.start(statement, Backend.fastest());
        long[] nanos = new long[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            long start = clock.getCurrentThreadCpuTime();
            evaluation.advance(SQUARINGS_PER_ROUND);
            nanos[round] = clock.getCurrentThreadCpuTime() - start;
        }
        Arrays.sort(nanos);
        return TimeUnit.SECONDS.toNanos(SQUARINGS_PER_ROUND) / Math.max(1, nanos[ROUNDS / 2]);
    }
}
