// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.kube.embedded.ApiServer;
import net.statemesh.kube.embedded.ApiServerConfig;
import net.statemesh.kube.embedded.authz.NodeLabels;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.zone.admission.AdmissionPolicies;
import net.statemesh.zone.install.ZoneInstaller;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Makes the same requests of both API servers, with the zone's roles and policies, and expects the same refusals. */
class DataPoliciesTest implements IsolatedScenario {
    private static final String MASTER = "statemesh:master";

    @Test
    void embeddedApiServer(@TempDir Path pki) throws Exception {
        CertificateAuthority authority = CertificateAuthority.create(
                "zone", List.of(), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom());
        Path ca = pki.resolve(ZonePki.ZONE_CA + ".crt");
        authority.store(ca, pki.resolve("ca.key"));
        AlternativeNames loopback = new AlternativeNames(List.of(), List.of(InetAddress.ofLiteral("127.0.0.1")));
        Map.of(
                        "admin",
                        new Subject("admin", "system:masters"),
                        "master",
                        new Subject(MASTER, SystemNames.MASTERS_GROUP))
                .forEach((name, subject) -> authority
                        .issue(subject, loopback, Usage.CLIENT_AND_SERVER, Duration.ofDays(1))
                        .store(pki.resolve(name + ".crt"), pki.resolve(name + ".key")));
        Path certificate = pki.resolve("admin.crt");
        Path key = pki.resolve("admin.key");
        NodeLabels labels = new NodeLabels(List.of(), List.of());
        try (ApiServer server = ApiServer.start(new ApiServerConfig(
                                pki.resolve("data"),
                                List.of("127.0.0.1:0"),
                                certificate,
                                key,
                                ca,
                                certificate,
                                key,
                                ca,
                                labels)
                        .withPolicies(AdmissionPolicies.forEmbeddedServer()));
                KubernetesClient admin = RoleClient.of("https://127.0.0.1:" + server.port(), pki, "admin");
                KubernetesClient master = RoleClient.of("https://127.0.0.1:" + server.port(), pki, "master")) {
            new ZoneInstaller(admin).onOwnEngine().install(new ZoneSettings("test", "example.test", 443, 80, ""));
            check(admin, master);
        }
    }

    @Test
    @Tag("machines")
    void kubernetes(@TempDir Path folder) throws Exception {
        NodeEventsTest.runWithBinaries(DataPoliciesTest.class, folder);
    }

    @Override
    public void perform(Path folder) throws Exception {
        ControlMachine machine = NodeEventsTest.startApiServer(this, folder);
        KubernetesClient admin = machine.administrator();
        new ZoneInstaller(admin).onControlMachines().install(machine.settings());
        check(admin, ProjectTrustPolicyTest.as(admin, MASTER, SystemNames.MASTERS_GROUP));
    }

    private static void check(KubernetesClient admin, KubernetesClient master) throws Exception {
        PolicedProject project = new PolicedProject(admin, master);
        new RefusedChanges(project).check();
        new RefusedDeletions(project).check();
    }
}
