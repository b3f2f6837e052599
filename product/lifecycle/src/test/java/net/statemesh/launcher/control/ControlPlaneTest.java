// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import net.statemesh.cluster.kubernetes.AuthorizationFile;
import net.statemesh.cluster.service.Service;
import net.statemesh.launcher.billing.BillingChoice;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.program.Programs;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ControlPlaneTest {
    private static final Instant CREATED = Instant.parse("2027-01-01T00:00:00Z");

    @TempDir
    Path root;

    private ControlMachine machine;

    @BeforeEach
    void create() throws IOException {
        machine = TestMachines.established(root, CREATED);
    }

    @Test
    void machinesTakeTurnsUntilRenewalIsUrgent() {
        assertThat(renewal(Duration.ofDays(59)).isDue(machine)).isFalse();
        assertThat(renewal(Duration.ofDays(61)).isDue(machine)).isTrue();
        assertThat(renewal(Duration.ofDays(61).plusHours(1)).isDue(machine)).isFalse();
        assertThat(renewal(Duration.ofDays(84).plusHours(1)).isDue(machine)).isTrue();
    }

    @Test
    void expiredCertificatesAreRenewedAndStayDueUntilServicesHaveRestarted() throws IOException {
        Service before = ControlPlane.service(machine, new ApiServerComponent(machine));
        CertificateRenewal renewal = renewal(Duration.ofDays(400));

        assertThatThrownBy(() -> renewal.run(machine)).hasMessageContaining("systemctl");

        assertThat(renewal.expiry(machine)).isEqualTo(CREATED.plus(Duration.ofDays(490)));
        assertThat(ControlPlane.service(machine, new ApiServerComponent(machine)))
                .isNotEqualTo(before);
        assertThat(renewal.isDue(machine)).isTrue();
    }

    @Test
    void certificatesFromAClockThatWasAheadAreReplaced() throws IOException {
        renewal(Duration.ofDays(400)).plane().issueCertificates(machine);
        CertificateRenewal corrected = renewal(Duration.ofDays(1));
        assertThat(corrected.isDue(machine)).isTrue();

        corrected.plane().issueCertificates(machine);
        assertThat(corrected.expiry(machine)).isEqualTo(CREATED.plus(Duration.ofDays(91)));
    }

    @ParameterizedTest
    @ValueSource(ints = {-1, 4000})
    void clockOutsideTheLifetimeOfTheCaChangesNoCertificate(int days) {
        CertificateRenewal renewal = renewal(Duration.ofDays(days));

        assertThatThrownBy(() -> renewal.run(machine)).hasMessageContaining("the clock of this machine");
        assertThat(renewal.expiry(machine)).isEqualTo(CREATED.plus(Duration.ofDays(90)));
    }

    @Test
    void damagedCertificateIsIssuedAgain() throws IOException {
        Files.writeString(machine.folder().certificate("admin"), "");
        CertificateRenewal renewal = renewal(Duration.ZERO);
        assertThat(renewal.isDue(machine)).isTrue();

        renewal.plane().issueCertificates(machine);
        assertThat(renewal.isDue(machine)).isFalse();
    }

    @Test
    void lostKeysAndLostDataAreNeverRecreated() throws IOException {
        ControlPlane plane = TestMachines.plane(root, CREATED);
        assertThatThrownBy(() -> plane.startApi(machine)).hasMessageContaining("etcd data");

        Files.delete(machine.folder().certificate(ZonePki.ZONE_CA));
        assertThatThrownBy(() -> plane.issueCertificates(machine)).hasMessageContaining("keys of the zone are missing");
    }

    @Test
    void apiServerDeniesAllNodesWhileTheRevocationsAreUnknown() throws IOException {
        ApiServerComponent server = new ApiServerComponent(machine);
        AuthorizationFile authorizers = new Revocations(machine).file();
        Path file = authorizers.folder().resolve("authorizers.yaml");
        server.configure();
        assertThat(file).content().contains("g in [\"statemesh:edges\",\"system:nodes\"]", "failurePolicy: Deny");
        assertThat(file.resolveSibling("webhook.kubeconfig")).exists();

        authorizers.deny(Set.of("stolen"));
        server.configure();
        assertThat(file).content().contains("g in [\"stolen\"]");

        Files.delete(file);
        server.configure();
        assertThat(file).content().contains("g in [\"statemesh:edges\",\"system:nodes\"]");
    }

    @Test
    void componentsOfTheProductShareNoPortAndNoName() {
        List<ControlComponent> components = Programs.controlPlane(new ControlProgress(_ -> {}, _ -> {}, Duration.ZERO))
                .components(machine);

        assertThat(components)
                .extracting(ControlComponent::name)
                .contains("mesh", "zone-master", "chain")
                .doesNotHaveDuplicates();
        assertThat(components).flatMap(ControlComponent::ports).doesNotHaveDuplicates();
    }

    @Test
    void repeatedCreateCannotChangeTheDomain() {
        ZoneCreation creation = new ZoneCreation(
                "z", "other.test", "192.0.2.1", false, Optional.empty(), Optional.empty(), Map.of(), Optional.empty());
        MachineSetup setup = new MachineSetup(TestMachines.plane(root, CREATED), Optional.of(root), false);

        assertThatThrownBy(() -> creation.run(machine.folder(), setup, BillingChoice.UNCHANGED))
                .hasMessageContainingAll("--domain", "other.test", "example.test");
    }

    private CertificateRenewal renewal(Duration age) {
        return new CertificateRenewal(TestMachines.plane(root, CREATED.plus(age)));
    }
}
