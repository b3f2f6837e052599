// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.application;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ApplicationStatus;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.PortPool;
import net.statemesh.api.validation.Violation;
import org.junit.jupiter.api.Test;

class UdpPortsTest {
    private static final ZoneSettings ZONE = new ZoneSettings(
            "z", "example.net", 443, 80, "", "", "", EdgeSettings.from(Map.of("udpPorts", "20000-20002")));

    private final List<Application> all = new ArrayList<>();

    private Application allotted(Application application, int... ports) {
        application.setSpec(ApplicationSpec.of()
                .entrypoints(IntStream.of(ports)
                        .mapToObj(port -> new Entrypoint(
                                null, "/", Entrypoint.PathType.PREFIX, port, Entrypoint.Protocol.UDP, null, null))
                        .toList())
                .build());
        application.setStatus(application.getStatus().withUdpPorts(UdpPorts.allot(application, all, ZONE)));
        return application;
    }

    private Application fresh(String id) {
        Application application = new Application();
        application.setStatus(ApplicationStatus.pending(id));
        all.add(application);
        return application;
    }

    @Test
    void portsAreKeptNeverSharedAndGivenBack() {
        Application game = allotted(fresh("aaaaa"), 7777);
        int port = game.getStatus().udpPorts().get("7777");
        assertThat(allotted(game, 53, 7777).getStatus().udpPorts()).hasSize(2).containsEntry("7777", port);

        Application late = allotted(fresh("bbbbb"), 1, 2);
        assertThat(late.getStatus().udpPorts().values())
                .hasSize(1)
                .doesNotContainAnyElementsOf(game.getStatus().udpPorts().values());
        assertThat(UdpPorts.missing(late, ZONE))
                .singleElement()
                .extracting(Violation::sentence)
                .asString()
                .contains("UDP 2", "20000-20002");

        allotted(game, 53);
        assertThat(allotted(late, 1, 2).getStatus().udpPorts()).containsEntry("2", port);
    }

    @Test
    void projectCannotExhaustTheTcpPortsEvenByReleasingThem() {
        ZoneSettings zone = new ZoneSettings(
                "z", "example.net", 443, 80, "", "", "", EdgeSettings.from(Map.of("tcpPorts", "22000-22011")));
        UdpPortUse use = new UdpPortUse(IntStream.range(22_000, 22_009)
                .boxed()
                .collect(Collectors.toMap(
                        port -> port, port -> new UdpPortUse.Use("greedy", port == 22_000 ? Instant.MAX : null))));
        PortAllocation tcp = new PortAllocation(PortPool.TCP);

        assertThat(tcp.withheldFrom("greedy", use, zone)).containsExactlyInAnyOrder(22_010, 22_011);
        assertThat(tcp.withheldFrom("other", use, zone)).containsExactly(22_000);
    }
}
