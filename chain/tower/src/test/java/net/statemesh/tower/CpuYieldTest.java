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
        // At weight 100 against 4, it waits for 40 per 1,000. At weight 10 it would wait for 400.
        assertThat(CpuYield.pauseNanos(1_000, 40)).isEqualTo(400 - 40);
    }

    @Test
    void proofOfHalfASlotIsOnTimeDespiteThePauses() {
        assertThat(1_000 + 300 + CpuYield.pauseNanos(1_000, 300)).isEqualTo(1_500);
        assertThat(CpuYield.pauseNanos(1_000, 50_000)).isZero();
    }

    @Test
    void pauseIsBoundedSoThatTheServiceStopsPromptly() {
        assertThat(CpuYield.pauseNanos(60_000_000_000L, 6_000_000_000L)).isEqualTo(CpuYield.MAX_PAUSE_NANOS);
    }
}
