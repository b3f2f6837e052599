// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.protocol;

import net.statemesh.join.EnrollmentErrors;

/** The resources that the pods of a node may use in total. */
public record Allocatable(long cpuMillis, long memoryBytes) {
    public static final int MAX_PODS = 110;
    /** The limit of an invitation that sets none, because a machine reports its own size. */
    public static final Allocatable DEFAULT_LIMIT = new Allocatable(16_000, 64L << 30);

    /** The limit of an operator who sets none. */
    public static final Allocatable LARGEST = new Allocatable(1_024_000, 16L << 40);

    private static final long MIN_CPU_MILLIS = 100;
    private static final long MIN_MEMORY_BYTES = 256L << 20;

    public Allocatable {
        if (cpuMillis < MIN_CPU_MILLIS) {
            throw EnrollmentErrors.invalid("cpu", cpuMillis + "m", "at least 100m");
        }
        if (memoryBytes < MIN_MEMORY_BYTES) {
            throw EnrollmentErrors.invalid("memory", memoryBytes + " bytes", "at least 256Mi");
        }
    }

    public Allocatable limitedTo(Allocatable limit) {
        return new Allocatable(Math.min(cpuMillis, limit.cpuMillis), Math.min(memoryBytes, limit.memoryBytes));
    }
}
