// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import static net.statemesh.zone.TestZone.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.application.Phase;
import net.statemesh.api.application.PortSpec;
import net.statemesh.api.project.ProjectSpec;
import net.statemesh.zone.plan.application.UdpPortUse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A zone with one UDP port and one TCP port. */
class MasterUdpTest extends MasterFixture {
    private void deployGame(String where, int replicas) {
        Entrypoint udp =
                new Entrypoint(null, "/", Entrypoint.PathType.PREFIX, 7777, Entrypoint.Protocol.UDP, null, null);
        zone.deploy(
                where,
                "game",
                ApplicationSpec.of(ContainerSpec.of("game", "game:1")
                                .withPorts(List.of(new PortSpec(null, 7777, PortSpec.Protocol.UDP))))
                        .entrypoints(List.of(udp))
                        .replicas(replicas)
                        .drainSeconds(1)
                        .build());
    }

    private void awaitPort(int port) {
        await().untilAsserted(() -> assertThat(
                        zone.application(project, "game").getStatus().udpPorts())
                .containsEntry("7777", port));
    }

    private void open(int port) {
        ZoneSettings was = TestZone.SETTINGS;
        zone.settings(new ZoneSettings(
                was.name(),
                was.domain(),
                was.httpsPort(),
                was.httpPort(),
                was.registry(),
                "",
                "",
                EdgeSettings.from(Map.of("udpPorts", port + "-" + port, "tcpPorts", port + "-" + port))));
    }

    @AfterEach
    void leaveNobodyWhoWantsAPort() {
        zone.admin().resources(Application.class).inAnyNamespace().delete();
    }

    @Test
    void tcpPortIsAllocatedAndQuarantinedApartFromTheUdpPortWithItsNumber() {
        open(20_002);
        String other = project + "-other";
        zone.addProject(other, ProjectSpec.ownedBy("bob"));
        ApplicationSpec mail = ApplicationSpec.of(ContainerSpec.of("mail", "mail:1")
                        .withPorts(List.of(new PortSpec(null, 25, PortSpec.Protocol.TCP))))
                .entrypoints(List.of(new Entrypoint(
                        null, "/", Entrypoint.PathType.PREFIX, 25, Entrypoint.Protocol.RAWTCP, null, null)))
                .drainSeconds(1)
                .build();
        zone.deploy(other, "mail", mail);
        await().untilAsserted(
                        () -> assertThat(zone.application(other, "mail").state().urls())
                                .singleElement()
                                .asString()
                                .matches("tcp://mail-.*:20002"));

        zone.admin().resource(zone.application(other, "mail")).delete();
        zone.deploy(project, "mail", mail);
        deployGame(project, 0);

        awaitPort(20_002);
        await().untilAsserted(() -> assertThat(
                        condition(project, "mail", ConditionTypes.ACCEPTED).message())
                .contains("TCP 25", "--tcp-ports"));
        zone.deploy(other, "again", mail);
        await().untilAsserted(() ->
                assertThat(zone.application(other, "again").state().tcpPorts()).containsEntry("25", 20_002));
    }

    @Test
    void restBeginsWithTheEndOfAnApplicationThatHasNoReplicas() {
        open(20_001);
        deployGame(project, 0);
        awaitPort(20_001);
        awaitPhase("game", Phase.STOPPED);

        zone.admin().resource(zone.application(project, "game")).delete();

        await().untilAsserted(() -> assertThat(UdpPortUse.from(zone.admin()
                                .configMaps()
                                .inNamespace(SystemNames.NAMESPACE)
                                .withName(SystemNames.UDP_PORTS_CONFIG_MAP)
                                .get()
                                .getData())
                        .closedTo("another"))
                .containsKey(20_001));
    }

    @Test
    @Tag("slow")
    void portThatWasGivenUpIsKeptFromOtherProjectsAlsoByTheNextMaster() {
        open(20_000);
        String other = project + "-other";
        zone.addProject(other, ProjectSpec.ownedBy("bob"));
        deployGame(project, 1);
        awaitPort(20_000);
        awaitPhase("game", Phase.SERVING);

        zone.killMaster();
        zone.admin().resource(zone.application(project, "game")).delete();
        zone.startMaster();
        deployGame(other, 1);

        await().untilAsserted(() -> assertThat(
                        condition(other, "game", ConditionTypes.ACCEPTED).message())
                .contains("20000-20000", "given up by another project"));
        deployGame(project, 1);
        awaitPort(20_000);
    }
}
