// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

/** An amount of each schedulable resource. */
public record Resources(long cpuMillis, long memoryBytes, long pods, long gpus) {
    public static final Resources NONE = new Resources(0, 0, 0, 0);

    public Resources plus(Resources other) {
        return new Resources(
                cpuMillis + other.cpuMillis, memoryBytes + other.memoryBytes, pods + other.pods, gpus + other.gpus);
    }

    public Resources minus(Resources other) {
        return new Resources(
                cpuMillis - other.cpuMillis, memoryBytes - other.memoryBytes, pods - other.pods, gpus - other.gpus);
    }

    public boolean fitsIn(Resources room) {
        return cpuMillis <= room.cpuMillis && memoryBytes <= room.memoryBytes && pods <= room.pods && gpus <= room.gpus;
    }
}
