// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.role;

import java.time.Duration;
import java.util.Set;
import java.util.function.Supplier;
import net.statemesh.daemon.Daemon;

/** Returns the heap that a burst of work has left to the system. The JVM shrinks its heap only in a full collection, which an idle process never needs. */
final class IdleHeap implements Daemon.Turn {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    /** The serial collector gives back 0, 10, 40 and then 100 % of the excess. Each step gets its own interval, to keep pauses short. */
    private static final int COLLECTIONS = 4;

    /** The CPU time in one interval below which a process is idle. */
    private static final Duration MAX_IDLE_CPU = INTERVAL.dividedBy(10);

    private static final long MIN_GROWTH_BYTES = 8L << 20;

    /** A collection of more live data could outlast a lease. */
    private static final long MAX_USED_BYTES = 192L << 20;

    record Usage(Duration cpu, long committedBytes, long usedBytes) {}

    private final Supplier<Usage> usage;
    private final Runnable collect;
    private Usage previous;
    private long settledBytes;
    private int collections;

    IdleHeap(Supplier<Usage> usage, Runnable collect) {
        this.usage = usage;
        this.collect = collect;
        previous = new Usage(Duration.ZERO.minus(INTERVAL), 0, 0);
    }

    static Daemon start() {
        return Daemon.start("idle-heap", Set.of(), new IdleHeap(IdleHeap::ofThisProcess, System::gc));
    }

    private static Usage ofThisProcess() {
        Runtime runtime = Runtime.getRuntime();
        return new Usage(
                ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO),
                runtime.totalMemory(),
                runtime.totalMemory() - runtime.freeMemory());
    }

    @Override
    public Duration take() {
        Usage now = usage.get();
        boolean isIdle = now.cpu().minus(previous.cpu()).compareTo(MAX_IDLE_CPU) < 0;
        boolean hasGrown = now.committedBytes() - settledBytes >= MIN_GROWTH_BYTES;
        if (isIdle && (hasGrown || collections > 0) && now.usedBytes() <= MAX_USED_BYTES) {
            collect.run();
            collections = (collections + 1) % COLLECTIONS;
            settledBytes = usage.get().committedBytes();
        }
        previous = now;
        return INTERVAL;
    }
}
