// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cluster.checks;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import net.statemesh.machine.Ipv4Range;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AddressCheckTest {
    private static final Ipv4Range ZONE = Ipv4Range.of("10.32.0.0/11");
    private static final List<String> ROUTES = List.of(
            "Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT",
            "eth0\t00000000\t010200C0\t0003\t0\t0\t0\t00000000\t0\t0\t0",
            "tun0\t00000000\t00000000\t0001\t0\t0\t0\t00000080\t0\t0\t0",
            "cni0\t00002A0A\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0");

    @Test
    void overlapNamesTheRouteAndIgnoresDefaultRoutes() {
        AddressCheck.requireNoOverlap(Ipv4Range.of("10.128.0.0/11"), ROUTES);

        assertThatThrownBy(() -> AddressCheck.requireNoOverlap(ZONE, ROUTES))
                .hasMessageContaining("10.42.0.0/24 on cni0");
        assertThatThrownBy(() -> AddressCheck.requireUsable("10.40.0.5", ZONE))
                .hasMessageContaining("overlaps the machine's address");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "example.com",
                "127.0.0.1",
                "0.0.0.0",
                "192.0.2.0/24",
                "192.0.2.1:6443",
                "192.0.02.1",
                "2001:db8::1"
            })
    void addressMustBeReachableIpv4(String address) {
        assertThatThrownBy(() -> AddressCheck.requireUsable(address, ZONE))
                .hasMessageContaining("--address '" + address + "'");
    }
}
