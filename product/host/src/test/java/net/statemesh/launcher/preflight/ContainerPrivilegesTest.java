// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ContainerPrivilegesTest {
    private static final String HOST_USERS = "         0          0 4294967295\n";
    private static final String ALL_CAPABILITIES = "Name:\tjava\nCapEff:\t000001ffffffffff\n";

    @Test
    void rootOnAHostLacksNothing() {
        assertThat(ContainerPrivileges.missing(ALL_CAPABILITIES, HOST_USERS, true))
                .isEmpty();
    }

    @Test
    void defaultDockerContainerLacksBothCapabilitiesAndControlGroups() {
        assertThat(ContainerPrivileges.missing("CapEff:\t00000000a80425fb\n", HOST_USERS, false))
                .containsExactly(
                        "The capability CAP_SYS_ADMIN is missing.",
                        "The capability CAP_NET_ADMIN is missing.",
                        "The control groups in /sys/fs/cgroup are missing or read-only.");
    }

    @Test
    void rootlessContainerIsRefusedAlthoughItHasAllCapabilities() {
        assertThat(ContainerPrivileges.missing(ALL_CAPABILITIES, "0 1000 1\n1 100000 65536\n", true))
                .singleElement()
                .asString()
                .contains("user namespace");
    }
}
