// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProcessTableTest {
    @Test
    void listsOfProcessorsMayHaveGaps() {
        assertThat(ProcessTable.numbers("0")).containsExactly(0);
        assertThat(ProcessTable.numbers("0-2,5,8-9")).containsExactly(0, 1, 2, 5, 8, 9);
        assertThat(ProcessTable.processors()).isNotEmpty();
    }

    @Test
    void zombieIsAliveUntilItsLastThreadHasExited() {
        String stat = "812 (a (b) c) %s 1 812 812 0 -1 4228108 9 0 0 0 31 7 0 0 20 0 %d 0 4711 0 0";

        assertThat(ProcessTable.hasThread(stat.formatted("S", 1))).isTrue();
        assertThat(ProcessTable.hasThread(stat.formatted("Z", 2))).isTrue();
        assertThat(ProcessTable.hasThread(stat.formatted("Z", 1))).isFalse();
    }
}
