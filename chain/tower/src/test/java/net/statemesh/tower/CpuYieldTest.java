// SPDX-License-Identifier: Apache-2.0
package net.statemesh.tower;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class CpuYieldTest {
    @Test
    void threadWithoutCompetitorsNeverPauses() {
        assertThat(CpuYield.pauseNanos(1_000, 0)).isZero();
    }

    @Test
    void threadGetsTheShareOfATenthOfItsWeight() {
        // At weight 100 against 40, it waits for 400 per 1,000. At weight 10 it would wait for 4,000.
        assertThat(CpuYield.pauseNanos(1_000, 400)).isEqualTo(4_000 - 400);
    }

    @Test
    void pausesLeaveTheThreadATenthOfACpu() {
        assertThat(CpuYield.pauseNanos(1_000, 3_000)).isEqualTo(10_000 - 1_000 - 3_000);
        assertThat(CpuYield.pauseNanos(1_000, 50_000)).isZero();
    }

    @Test
    void pauseIsBoundedSoThatTheServiceStopsPromptly() {
        assertThat(CpuYield.pauseNanos(60_000_000_000L, 60_000_000_000L)).isEqualTo(CpuYield.MAX_PAUSE_NANOS);
    }
}
