// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ZoneEgressCommandsTest {
    @Test
    void addressThatThisMachineLacksGetsAWarning() {
        assertThat(ZoneEgressCommands.Assign.warningFor("127.0.0.1")).isEmpty();
        assertThat(ZoneEgressCommands.Assign.warningFor("203.0.113.50").orElseThrow())
                .contains("203.0.113.50", "no Internet access");
    }
}
