// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.api.node.NodeStanding.Capacity;

/** Estimates what a challenge costs a node, and limits how long it may take. */
public final class ChallengeCost {
    /** Memory and disk are each proved in this many equal steps. */
    static final int STEPS = 8;

    static final Duration START_LIMIT = Duration.ofMinutes(2);
    static final Duration CPU_LIMIT = Duration.ofSeconds(30);
    static final Duration WALK_LIMIT = Duration.ofSeconds(4);

    /** No challenge takes longer, whatever the related provers do. */
    static final Duration LONGEST = Duration.ofHours(3);

    private static final Duration MIN_FILL_LIMIT = Duration.ofSeconds(30);
    private static final Duration MAX_FILL_LIMIT = Duration.ofMinutes(10);
    private static final int FILL_TOLERANCE = 6;
    private static final long MIN_DISK_BYTES_PER_SECOND = 20_000_000;
    private static final double START_SECONDS = 1.5;
    private static final double SECONDS_PER_CORE = 2.6;
    private static final double MEMORY_SECONDS_PER_BYTE = 7.0 / (1 << 30);
    private static final double DISK_SECONDS_PER_BYTE = 10.0 / (1 << 30);

    private ChallengeCost() {}

    /** Returns the prover's approximate CPU time, including the start of its JVM. */
    public static double cpuSeconds(Capacity asked) {
        return START_SECONDS
                + SECONDS_PER_CORE * asked.cpuMillis() / 1000
                + fillSeconds(Medium.MEMORY, asked)
                + fillSeconds(Medium.DISK, asked);
    }

    /** Returns the longest time for which the verifier waits for this prover. */
    public static Duration timeLimit(Capacity asked) {
        return Stream.of(Medium.values())
                .filter(medium -> bytes(medium, asked) > 0)
                .map(medium -> fillLimit(medium, asked).plus(WALK_LIMIT).multipliedBy(STEPS))
                .reduce(START_LIMIT.plus(CPU_LIMIT.multipliedBy(3)), Duration::plus);
    }

    /** Returns the time in which a prover must store one step. */
    static Duration fillLimit(Medium medium, Capacity asked) {
        long computing = (long) (FILL_TOLERANCE * fillSeconds(medium, asked) * 1000 / ProverPod.cpuMillis(asked));
        long writing = medium == Medium.DISK ? asked.diskBytes() / MIN_DISK_BYTES_PER_SECOND : 0;
        return Collections.min(List.of(MAX_FILL_LIMIT, MIN_FILL_LIMIT.plusSeconds((computing + writing) / STEPS)));
    }

    static long bytes(Medium medium, Capacity asked) {
        return medium == Medium.MEMORY ? asked.memoryBytes() : asked.diskBytes();
    }

    private static double fillSeconds(Medium medium, Capacity asked) {
        return bytes(medium, asked) * (medium == Medium.MEMORY ? MEMORY_SECONDS_PER_BYTE : DISK_SECONDS_PER_BYTE);
    }
}
