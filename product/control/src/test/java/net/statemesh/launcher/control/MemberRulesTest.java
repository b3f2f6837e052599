// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.cluster.etcd.EtcdMember;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MemberRulesTest {
    private static final List<EtcdMember> THREE = Stream.of("a", "b", "c")
            .map(name -> new EtcdMember(name, name, false))
            .toList();

    @Test
    void newMachineFillsTheFirstGap() {
        assertThat(MemberRules.admit(List.of(member(1), member(3)), "control-2", "192.0.2.2", ZoneAddresses.DEFAULT))
                .isEqualTo(member(2));
    }

    @Test
    void interruptedJoinResumesButAReinstalledMachineMustBeRemovedFirst() {
        List<ControlMember> members = List.of(member(1), member(2));

        assertThat(MemberRules.including(members, member(2))).isEqualTo(members);
        assertThatThrownBy(() -> MemberRules.admit(members, "new", "192.0.2.2", ZoneAddresses.DEFAULT))
                .hasMessageContaining("already has the control machine control-2");
        assertThatThrownBy(() -> MemberRules.including(
                        members, ControlMember.numbered("new", 2, "192.0.2.9", ZoneAddresses.DEFAULT)))
                .hasMessageContaining("at the same time");
    }

    @Test
    void whileOneOfThreeIsDownOnlyThatOneMayBeRemovedOrRestarted() {
        Set<String> healthy = Set.of("a", "b");
        MemberRules.requireQuorumAfterRemoval(THREE, healthy, "c");
        MemberRules.requireQuorumDuringRestart(THREE, healthy, "c");

        assertThatThrownBy(() -> MemberRules.requireQuorumAfterRemoval(THREE, healthy, "b"))
                .hasMessageContaining("quorum");
        assertThatThrownBy(() -> MemberRules.requireQuorumDuringRestart(THREE, healthy, "b"))
                .hasMessageContaining("quorum");
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.1, 192.0.2.2", "198.51.100.7, 198.51.100.7"})
    void publishedAddressesFollowTheMachinesUnlessTheyAreCustom(String before, String after) {
        ZoneSettings settings =
                SettingChanges.apply(new ZoneSettings("z", "example.test", 443, 80, ""), Map.of("addresses", before));

        assertThat(SettingChanges.following(settings, List.of(member(1), member(2)), List.of(member(2)))
                        .edge()
                        .addresses())
                .containsExactly(after);
    }

    private static ControlMember member(int number) {
        return ControlMember.numbered("control-" + number, number, "192.0.2." + number, ZoneAddresses.DEFAULT);
    }
}
