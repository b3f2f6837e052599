// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.role;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class IdleHeapTest {
    private static final long MIB = 1 << 20;

    private Duration cpu = Duration.ZERO;
    private Duration machineIdle = Duration.ZERO;
    private long idleMillisPerInterval = 4_000;
    private long committedMib = 100;
    private long usedMib = 20;
    private int collections;

    private final IdleHeap heap =
            new IdleHeap(() -> new IdleHeap.Usage(cpu, machineIdle, committedMib * MIB, usedMib * MIB), () -> {
                collections++;
                committedMib = 30;
            });

    private void intervalWith(long cpuMillis) {
        cpu = cpu.plusMillis(cpuMillis);
        machineIdle = machineIdle.plusMillis(idleMillisPerInterval);
        heap.take();
    }

    @Test
    void shrinksTheHeapAfterEachBurstAndThenStops() {
        intervalWith(0);
        intervalWith(5_000);
        assertThat(collections).as("while it starts and works").isZero();

        IntStream.range(0, 10).forEach(_ -> intervalWith(100));
        assertThat(collections).isEqualTo(4);

        committedMib = 200;
        intervalWith(5_000);
        assertThat(collections).isEqualTo(4);
        IntStream.range(0, 10).forEach(_ -> intervalWith(100));
        assertThat(collections).isEqualTo(8);
    }

    @Test
    void leavesALargeHeapAlone() {
        committedMib = 1000;
        usedMib = 500;

        intervalWith(0);
        intervalWith(0);

        assertThat(collections).isZero();
    }

    @Test
    void starvedProcessWaitsUntilTheMachineHasSpareCpuTime() {
        idleMillisPerInterval = 200;
        IntStream.range(0, 10).forEach(_ -> intervalWith(100));
        assertThat(collections).isZero();

        idleMillisPerInterval = 4_000;
        intervalWith(100);
        assertThat(collections).isOne();
    }

    @Test
    void readsTheIdleTimeOfThisMachine() {
        assertThat(IdleHeap.ofThisProcess().machineIdle()).isPositive();
    }
}
