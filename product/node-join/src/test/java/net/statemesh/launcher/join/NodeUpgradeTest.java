// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import net.statemesh.join.protocol.UpgradeReport;
import net.statemesh.launcher.upgrade.AppliedRelease;
import org.junit.jupiter.api.Test;

class NodeUpgradeTest {
    @Test
    void kubeletIsNeitherDowngradedNorAheadOfTheZone() {
        assertThat(NodeUpgrade.follows("1.34.3", "1.34.10", "1.34.10")).isTrue();
        assertThat(NodeUpgrade.follows("1.34.0", "1.34.10", "1.34.3")).isFalse();
        assertThat(NodeUpgrade.follows("1.34.3", "1.34.0", "1.34.10")).isFalse();
        assertThat(NodeUpgrade.follows("1.34.0", "1.34.3", "")).isFalse();
    }

    /** The upgrade plans of k3s accepted an older version until 2023. */
    @Test
    void machineFollowsOnlyNewerVersions() {
        UpgradeReport.Response zone = new UpgradeReport.Response("0.10", "1.34.3", "", false, 0);
        assertThat(List.of(
                        new AppliedRelease("", ""),
                        new AppliedRelease("0.10~rc1", "1.34.3"),
                        new AppliedRelease("0.10", "1.34.0")))
                .allMatch(each -> each.isBehind(zone));
        assertThat(List.of(
                        new AppliedRelease("0.10", ""),
                        new AppliedRelease("0.11", "1.34.0"),
                        new AppliedRelease("0.10", "1.34.10")))
                .noneMatch(each -> each.isBehind(zone));
    }
}
