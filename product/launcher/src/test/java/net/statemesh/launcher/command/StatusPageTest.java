// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.statemesh.launcher.status.ZoneStatus.NodeStatus;
import org.junit.jupiter.api.Test;

class StatusPageTest {
    @Test
    void nodesAreUnknownWhileTheControlPlaneIsDown() {
        assertThat(StatusPage.readyNodes(List.of())).isEqualTo("unknown");
        assertThat(StatusPage.readyNodes(List.of(new NodeStatus("a", true, ""), new NodeStatus("b", false, "off"))))
                .isEqualTo("1 of 2");
    }
}
