// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MembershipTest {
    private static final Optional<Membership> JOINED = Optional.of(new Membership("prod", "one", List.of(), "0xab"));

    @Test
    void nameThatKubernetesWouldRefuseIsRefusedBeforeATowerHasIt() {
        assertThatThrownBy(() -> Membership.requireName(Optional.empty(), "prod", "my_box"))
                .hasMessageContaining("--name is 'my_box'");
        assertThatThrownBy(() -> Membership.requireName(Optional.empty(), "prod", "a.".repeat(32) + "a"))
                .hasMessageContaining("up to 63");
    }

    @Test
    void machineIsInOneZoneUnderOneName() {
        assertThatThrownBy(() -> Membership.requireName(JOINED, "test", "one")).hasMessageContaining("is one in prod");
        assertThatThrownBy(() -> Membership.requireName(JOINED, "prod", "two")).hasMessageContaining("is one in prod");
    }
}
