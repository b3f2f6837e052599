// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.statemesh.join.grant.MachineRelease;
import net.statemesh.join.grant.MachineRelease.Role;
import net.statemesh.join.grant.MachineRelease.State;
import net.statemesh.join.grant.MachineRelease.Versions;
import org.junit.jupiter.api.Test;

class UpgradePlanTest {
    private static final Versions TARGET = new Versions("0.10", "1.34.3", "3.5.16");
    private static final List<MachineRelease> CONTROLS = List.of(
            machine("current", "0.10", "1.34.3"),
            machine("behind", "0.9", "1.34.3"),
            machine("ahead", "0.10", "1.34.10"),
            MachineRelease.unknown("earlier", Role.CONTROL),
            machine("failed", "0.10", "1.34.0").in(State.FAILED, "no space"));

    @Test
    void failedMachineFollowsFirstAndNoneIsDowngraded() {
        assertThat(UpgradePlan.followers(CONTROLS, TARGET)).containsExactly("failed", "behind");
    }

    @Test
    void failureHaltsEveryMachineButTheFailedOne() {
        assertThat(UpgradePlan.halting(CONTROLS, "behind").map(MachineRelease::name))
                .contains("failed");
        assertThat(UpgradePlan.halting(CONTROLS, "failed")).isEmpty();
    }

    @Test
    void removedMachineDoesNotStallThePlan() {
        UpgradePlan plan = new UpgradePlan(TARGET, "", true, 300, List.of("removed", "behind"));
        assertThat(plan.next(CONTROLS).map(MachineRelease::name)).contains("behind");
        assertThat(plan.without("behind").next(CONTROLS)).isEmpty();
    }

    private static MachineRelease machine(String name, String release, String kubernetes) {
        return MachineRelease.unknown(name, Role.CONTROL).running(new Versions(release, kubernetes, "3.5.16"));
    }
}
