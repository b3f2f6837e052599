// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CpuTimesTest {
    private static final String START = "cpu  100 100 100 100 100 100 100 100 100 100\ncpu0 1 1 1 1 1 1 1 1 1 1\n";

    @Test
    void stealTimeIsBusyAndGuestTimeCountsOnce() {
        CpuTimes times = CpuTimes.between(START, "cpu  120 110 106 230 110 102 102 120 115 105\n")
                .orElseThrow();
        assertThat(times.busyPercent()).isEqualTo(30);
        assertThat(times.stealPercent()).isEqualTo(10);
    }

    @Test
    void malformedStatisticsGiveNoSample() {
        assertThat(CpuTimes.between("", START)).isEmpty();
        assertThat(CpuTimes.between(START, "cpu  200 200 200 200\n")).isEmpty();
        assertThat(CpuTimes.parse("cpu  1 1 1 1 1 1 1 99999999999999999999\n")).isEmpty();
    }

    @Test
    void countersThatDoNotAdvanceGiveNoSample() {
        assertThat(CpuTimes.between(START, START)).isEmpty();
        assertThat(CpuTimes.between(START, "cpu  150 100 100 200 100 100 100 50\n"))
                .isEmpty();
        assertThat(CpuTimes.between(START, "cpu  50 100 100 200 100 100 100 100\n"))
                .isEmpty();
    }
}
