// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import net.statemesh.api.node.NodeGrant;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.cli.health.Check;
import net.statemesh.cli.health.EdgeReports;
import net.statemesh.cli.health.MachineReports;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.identity.PemFiles;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.grant.GrantRoles;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OtherMachinesHealthTest {
    @TempDir
    Path root;

    @Test
    void pullsLeaveTheFullReserveIfTheKubeletsConfigurationIsMissingOrDamaged() throws IOException {
        NodeFolder node = new NodeFolder(root);
        assertThat(MachineObserver.kubeletReserveOf(node).applyAsLong(100L << 30))
                .isEqualTo(10L << 30);
        Files.writeString(root.resolve("kubelet.json"), "{");
        assertThat(MachineObserver.kubeletReserveOf(node).applyAsLong(100L << 30))
                .isEqualTo(10L << 30);
    }

    @Test
    void nodeIsJudgedByTheReserveOfItsKubelet() throws IOException {
        NodeFolder node = new NodeFolder(root);
        assertThat(MachineObserver.reserveOf(node).applyAsLong(100L << 30)).isEqualTo(2L << 30);
        Files.writeString(root.resolve("kubelet.json"), Json.text(Map.of("cgroupRoot", "")));
        assertThat(MachineObserver.reserveOf(node).applyAsLong(100L << 30)).isEqualTo(10L << 30);
        Files.writeString(root.resolve("kubelet.json"), Json.text(Map.of("cgroupRoot", "/local")));
        assertThat(MachineObserver.reserveOf(node).applyAsLong(100L << 30)).isEqualTo(2L << 30);
    }

    @Test
    void edgeMachinesReportWithTheirOwnPermissions() throws IOException {
        try (AlertFixture zone = new AlertFixture(root);
                ApiClient edge = client(zone, NodeGrant.EDGE_GROUP);
                ApiClient administrator = client(zone, "system:masters")) {
            GrantRoles.all()
                    .forEach(object -> zone.administrator.resource(object).serverSideApply());
            Instant now = Instant.parse("2027-01-01T00:00:00Z");
            EdgeReports.publish(edge, "192.0.2.1", List.of(Check.passing("disk", "", "")), now);
            EdgeReports.publish(
                    edge, "192.0.2.2", List.of(Check.failing("component", "ingress", "It hangs.", "")), now);
            EdgeReports.publish(edge, "192.0.2.3", List.of(), now.minusSeconds(55));

            List<Check> checks = EdgeReports.checks(
                    administrator.list("/apis/coordination.k8s.io/v1/leases"),
                    List.of("192.0.2.1", "192.0.2.2", "192.0.2.3", "192.0.2.4"),
                    now);

            assertThat(checks)
                    .map(check -> check.verdict().name())
                    .containsExactly("PASSING", "FAILING", "FAILING", "WARNING");
            assertThat(checks.get(1).line()).contains("edge 192.0.2.2", "component ingress: It hangs.");
            assertThatThrownBy(() -> MachineReports.publish(edge, "control-1", "", checks, now))
                    .hasMessageContaining("may not");
        }
    }

    private static ApiClient client(AlertFixture zone, String group) throws IOException {
        Path ca = zone.folder.certificate(ZonePki.ZONE_CA);
        Identity identity = CertificateAuthority.loadOrCreate(
                        ca,
                        zone.folder.key(ZonePki.ZONE_CA),
                        "zone",
                        List.of(),
                        Duration.ofDays(1),
                        Clock.systemUTC(),
                        new SecureRandom())
                .issue(new Subject("test", group), AlternativeNames.NONE, Usage.CLIENT, Duration.ofHours(12));
        return new ApiClient(
                new Kubeconfig(
                        URI.create(
                                "https://" + zone.administrator.getMasterUrl().getAuthority()),
                        "test",
                        Files.readString(ca),
                        PemFiles.text(identity.chain()),
                        PemFiles.text(identity.key()),
                        null),
                Duration.ofMinutes(1));
    }
}
