// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MembershipTest {
    private static final Optional<Membership> JOINED = Optional.of(new Membership("prod", "one", List.of(), "0xab"));

    @Test
    void nameIsTheHostsInLowerCaseAndOutlastsAChangeOfThat() {
        assertThat(Membership.nodeName(Optional.empty(), "prod", null, "Rack-02V"))
                .isEqualTo("rack-02v");
        assertThat(Membership.nodeName(JOINED, "prod", null, "renamed")).isEqualTo("one");
    }

    @Test
    void nameThatKubernetesWouldRefuseIsRefusedBeforeATowerHasIt() {
        assertThatThrownBy(() -> Membership.nodeName(Optional.empty(), "prod", null, "my_box"))
                .hasMessageContaining("the host's name is 'my_box'");
        assertThatThrownBy(() -> Membership.nodeName(Optional.empty(), "prod", "a.".repeat(32) + "a", "box"))
                .hasMessageContaining("up to 63");
    }

    @Test
    void machineIsInOneZoneUnderOneName() {
        assertThatThrownBy(() -> Membership.nodeName(JOINED, "test", null, "one"))
                .hasMessageContaining("is one in prod");
        assertThatThrownBy(() -> Membership.nodeName(JOINED, "prod", "two", "one"))
                .hasMessageContaining("is one in prod");
    }
}
