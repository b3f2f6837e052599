// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ActivePullsTest {
    private final ActivePulls pulls = new ActivePulls();

    @Test
    void projectAtItsLimitLeavesSlotsForOthers() throws InterruptedException {
        for (int i = 0; i < ActivePulls.MAX_PER_PROJECT; i++) {
            assertThat(pulls.begin("shop", "web:" + i).hasOverlapped()).isFalse();
        }

        assertThat(pulls.admits("shop", "db")).isFalse();
        assertThat(pulls.admits("blog", "web:0")).isTrue();
    }

    @Test
    void replicasTakeTurns() throws InterruptedException {
        try (var _ = pulls.begin("shop", "web")) {
            assertThat(pulls.admits("shop", "web")).isFalse();
        }
        assertThat(pulls.admits("shop", "web")).isTrue();
    }
}
