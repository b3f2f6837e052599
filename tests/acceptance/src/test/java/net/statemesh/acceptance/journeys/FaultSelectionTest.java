// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FaultSelectionTest {
    @Test
    void allSelectsEveryFault() {
        FaultSelection all = FaultSelection.parse("all");

        assertThat(faultsOf(all)).containsExactly(Fault.values());
        assertThat(all.includesJvmKills()).isTrue();
    }

    @Test
    void noneSelectsNoFault() {
        assertThat(FaultSelection.parse("none").ids()).isEmpty();
    }

    @Test
    void namesSelectOnlyTheirFaults() {
        FaultSelection named = FaultSelection.parse("control-plane-loss,node-loss");

        assertThat(faultsOf(named)).containsExactly(Fault.NODE_LOSS, Fault.CONTROL_PLANE_LOSS);
        assertThat(named.includesJvmKills()).isFalse();
    }

    @Test
    void anUnknownOrEmptyNameIsRefusedWithTheAcceptedOnes() {
        assertThatThrownBy(() -> FaultSelection.parse("node_loss"))
                .hasMessageContainingAll("'node_loss'", "jvm-kills, node-loss");
        assertThatThrownBy(() -> FaultSelection.parse("")).hasMessageContaining("There is no fault ''");
    }

    private static List<Fault> faultsOf(FaultSelection selection) {
        return Stream.of(Fault.values()).filter(selection::includes).toList();
    }
}
