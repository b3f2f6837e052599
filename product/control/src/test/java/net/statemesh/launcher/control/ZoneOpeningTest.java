// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import java.util.List;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.TrustTier;
import net.statemesh.join.grant.MachineRelease;
import org.junit.jupiter.api.Test;

class ZoneOpeningTest {
    @Test
    void onlyVouchedNodesOfAnEarlierReleasePreventOpening() {
        List<Node> nodes = List.of(
                poweredOff("current", "vouched", "v1"),
                poweredOff("newer", "vouched", "v1"),
                poweredOff("older", "vouched", "v1"),
                poweredOff("unreported", "vouched", "v1"),
                poweredOff("never-started", "vouched", ""),
                poweredOff("stranger", "measured", "v1"));
        List<MachineRelease> reports = List.of(
                report("current", "1.9"), report("newer", "1.10"), report("older", "1.8"), report("stranger", "1.8"));

        assertThatThrownBy(() -> ZoneOpening.requireUpgraded(nodes, reports, "1.9"))
                .isInstanceOfSatisfying(StateMeshException.class, e -> {
                    assertThat(e.sentence()).endsWith("1.9: older, unreported.");
                    assertThat(e.next().getFirst()).endsWith("statemesh node upgrade");
                });
    }

    @Test
    void buildsFromSourceMustBeEqual() {
        List<Node> nodes = List.of(poweredOff("n1", "vouched", "v1"));
        List<MachineRelease> reports = List.of(report("n1", "0~source.b"));

        ZoneOpening.requireUpgraded(List.of(), List.of(), "0~source.b");
        ZoneOpening.requireUpgraded(nodes, reports, "0~source.b");
        assertThatThrownBy(() -> ZoneOpening.requireUpgraded(nodes, reports, "0~source.a"))
                .hasMessageContaining("n1");
    }

    private static MachineRelease report(String name, String release) {
        return MachineRelease.unknown(name, MachineRelease.Role.NODE)
                .running(new MachineRelease.Versions(release, "", ""));
    }

    private static Node poweredOff(String name, String tier, String kubelet) {
        return new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .addToLabels(TrustTier.LABEL, tier)
                .endMetadata()
                .withNewStatus()
                .withNewNodeInfo()
                .withKubeletVersion(kubelet)
                .endNodeInfo()
                .addNewCondition()
                .withType("Ready")
                .withStatus("Unknown")
                .endCondition()
                .endStatus()
                .build();
    }
}
