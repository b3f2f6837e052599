// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.Ipv4Range;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalRoutesTest {
    private static final String HARMLESS = """
            default via 192.168.1.1 dev eth0
            0.0.0.0/1 via 10.8.0.1 dev tun0
            10.64.0.0/24 dev eth1 proto kernel scope link src 10.64.0.2
            local 127.0.0.0/8 dev lo table local
            """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "10.42.0.0/24 dev cni0",
                "10.0.0.0/8 via 10.8.0.1 dev tun0",
                "local 10.63.255.1 dev eth2 table local"
            })
    void namesOnlyTheRouteThatOverlaps(String route) {
        assertThatThrownBy(() -> LocalRoutes.requireNoOverlap(Ipv4Range.of("10.32.0.0/11"), HARMLESS + route))
                .hasMessageContaining("10.32.0.0/11")
                .isInstanceOfSatisfying(
                        StateMeshException.class, e -> assertThat(e.evidence()).containsExactly(route));
    }
}
