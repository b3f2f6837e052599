// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import net.statemesh.machine.Ipv4Range;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EgressRulesTest {
    @ParameterizedTest
    @CsvSource({
        "192.168.1.9,false",
        "192.168.1.2,true",
        "192.168.1.66,true",
        "192.168.2.9,true",
        "198.51.100.9,true",
        "100.64.0.9,true",
        "203.0.113.9,false"
    })
    void anExceptionOpensNeitherTheMachineNorADeniedAddress(String address, boolean isBlocked) {
        Ipv4Range lan = Ipv4Range.of("192.168.1.0/24");
        HostNetworks host =
                new HostNetworks(Set.of(Ipv4Range.of("192.168.1.2")), Set.of(lan, Ipv4Range.of("198.51.100.0/24")));
        EgressRules rules = new EgressRules(List.of(lan), List.of(Ipv4Range.of("192.168.1.66")), false, 1);

        assertThat(rules.blocked(host).stream().anyMatch(range -> range.contains(Ipv4Range.of(address))))
                .isEqualTo(isBlocked);
    }

    @Test
    void gatewaysAreOnLinkButTheInternetBehindAVpnIsNot() {
        assertThat(HostNetworks.onLink("""
                Iface Destination Gateway Flags RefCnt Use Metric Mask MTU Window IRTT
                eth0 00000000 010200C0 0003 0 0 0 00000000 0 0 0
                ppp0 00000000 00000000 0001 0 0 0 00000000 0 0 0
                tun0 00000080 00000000 0001 0 0 0 00000080 0 0 0
                eth1 006433C6 00000000 0001 0 0 0 00FFFFFF 0 0 0
                """.lines().toList()))
                .containsExactlyInAnyOrder(Ipv4Range.of("192.0.2.1"), Ipv4Range.of("198.51.100.0/24"));
    }
}
