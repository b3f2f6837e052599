// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.role;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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

    /** A starved process also uses little CPU time. Its collection would take seconds, and would stop its heartbeats. */
    private static final Duration MIN_MACHINE_IDLE = INTERVAL.dividedBy(2);

    private static final long MIN_GROWTH_BYTES = 8L << 20;

    /** A collection of more live data could outlast a lease. */
    private static final long MAX_USED_BYTES = 192L << 20;

    record Usage(Duration cpu, Duration machineIdle, long committedBytes, long usedBytes) {}

    private final Supplier<Usage> usage;
    private final Runnable collect;
    private Usage previous;
    private long settledBytes;
    private int collections;

    IdleHeap(Supplier<Usage> usage, Runnable collect) {
        this.usage = usage;
        this.collect = collect;
        previous = new Usage(Duration.ZERO.minus(INTERVAL), Duration.ZERO, 0, 0);
    }

    static Daemon start() {
        return Daemon.start("idle-heap", Set.of(), new IdleHeap(IdleHeap::ofThisProcess, System::gc));
    }

    static Usage ofThisProcess() {
        Runtime runtime = Runtime.getRuntime();
        return new Usage(
                ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO),
                machineIdle(),
                runtime.totalMemory(),
                runtime.totalMemory() - runtime.freeMemory());
    }

    /** Returns the idle time of all CPUs since the boot. A machine that does not report it never counts as idle. */
    private static Duration machineIdle() {
        try {
            String uptime = Files.readString(Path.of("/proc/uptime")).strip();
            return Duration.parse("PT" + uptime.substring(uptime.indexOf(' ') + 1) + "S");
        } catch (IOException _) {
            return Duration.ZERO;
        }
    }

    @Override
    public Duration take() {
        Usage now = usage.get();
        boolean isIdle = now.cpu().minus(previous.cpu()).compareTo(MAX_IDLE_CPU) < 0
                && now.machineIdle().minus(previous.machineIdle()).compareTo(MIN_MACHINE_IDLE) >= 0;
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
