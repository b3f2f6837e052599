// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.daemon.Daemon;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Subject;
import net.statemesh.ingress.tls.RouterAuthority;
import net.statemesh.join.grant.ApplicantReview;
import net.statemesh.join.grant.GrantRoles;
import net.statemesh.join.grant.NodeAdministration;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.join.server.EdgeEnrollment;
import net.statemesh.join.server.Enrollment;
import net.statemesh.join.server.EnrollmentAuthorities;
import net.statemesh.join.server.EnrollmentServer;
import net.statemesh.launcher.control.ChainBonds;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlMember;
import net.statemesh.launcher.control.ControlMembers;
import net.statemesh.launcher.control.KeyRotation;
import net.statemesh.launcher.control.OwnChain;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.control.Revocations;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.mesh.ControlMesh;
import net.statemesh.launcher.pki.MutualTls;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.role.KubeconfigAccess;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.mesh.membership.ZoneKey;

/** The enrollment service of a control machine, which admits operators' machines and renews their certificates. */
final class EnrollmentProgram implements Program {
    private static final String NAME = "enrollment";
    private static final Duration PRUNE_INTERVAL = Duration.ofHours(6);
    private static final Duration REVOCATION_INTERVAL = Duration.ofSeconds(1);

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<ProcessDefinition> processes(Placement place) {
        if (!(place instanceof Placement.OnControlMachine(ControlMachine machine))) {
            return List.of();
        }
        return List.of(ProcessDefinition.of(NAME, () -> {
                    Path kubeconfig = machine.kubeconfig(NAME);
                    return Host.product(
                                    NAME,
                                    "enrollment service",
                                    NAME,
                                    "--data",
                                    machine.folder().root().toString(),
                                    "--kubeconfig",
                                    kubeconfig.toString())
                            .reading(kubeconfig)
                            .confinedTo(new Revocations(machine).file().folder());
                })
                .sharing(SharedProcess.CONTROL)
                .identities(List.of(ZoneIdentity.peer(
                        NAME,
                        new Subject(GrantRoles.ENROLLMENT_GROUP, GrantRoles.ENROLLMENT_GROUP),
                        machine.address())))
                .ports(Port.tcp(ZoneProfile.ENROLLMENT_PORT))
                .manifests(GrantRoles::all)
                .readyWhenListening("127.0.0.1", ZoneProfile.ENROLLMENT_PORT));
    }

    @Override
    public List<String> loggers() {
        return List.of("net.statemesh.join.");
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(new Role(
                Set.of("--data", "--kubeconfig"), Set.of(), "--data DIR --kubeconfig FILE", EnrollmentProgram::run));
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        ZoneFolder folder = new ZoneFolder(options.file("--data"));
        ControlMachine machine = ControlMachine.read(folder);
        Clock clock = Clock.systemUTC();
        CertificateAuthority authority = CertificateAuthority.load(
                folder.certificate(ZonePki.ZONE_CA), folder.key(ZonePki.ZONE_CA), clock, new SecureRandom());
        EnrollmentAuthorities authorities = new EnrollmentAuthorities(
                KeyRotation.unfinishedIn(folder)
                        .flatMap(rotation -> rotation.issuer(clock))
                        .orElse(authority),
                authority.identity().chain(),
                () -> isRotating(folder));
        ZoneKey meshKey = ControlMesh.readSigningKey(machine.sharedSecrets().resolve("mesh.key"))
                .zoneKey();
        Config access = KubeconfigAccess.of(options);
        access.setRequestRetryBackoffLimit(1); // The caller can try another control machine.
        try (RoleLife life = new RoleLife();
                KubernetesClient client =
                        new KubernetesClientBuilder().withConfig(access).build();
                Daemon _ = Daemon.start("prune-grants", Set.of(KubernetesClientException.class), () -> {
                    new NodeAdministration(client, clock).prune();
                    return PRUNE_INTERVAL;
                })) {
            ChainBonds bonds = new ChainBonds(machine.settings().name());
            Enrollment enrollment = new Enrollment(
                    client,
                    authorities,
                    () -> profile(client, machine, meshKey),
                    clock,
                    Optional.of(edges(client, folder, clock)),
                    bonds);
            AtomicReference<Optional<Set<String>>> revoked = new AtomicReference<>(Optional.empty());
            try (EnrollmentServer _ = new EnrollmentServer(
                            new InetSocketAddress(ZoneProfile.ENROLLMENT_PORT),
                            MutualTls.of(folder, NAME),
                            enrollment);
                    Daemon _ = Daemon.start(
                            "review-applicants",
                            Set.of(KubernetesClientException.class, StateMeshException.class),
                            () -> {
                                Thread.sleep(ApplicantReview.INTERVAL);
                                new ApplicantReview(client, bonds, clock).run();
                                return Duration.ZERO;
                            });
                    Daemon _ = enrollment.followGrants(groups -> revoked.set(Optional.of(groups)));
                    Daemon _ = Daemon.start(
                            "revocations",
                            Set.of(IOException.class),
                            () -> deny(machine, Objects.requireNonNull(revoked.get())))) {
                life.untilSignalled();
            }
        }
    }

    private static boolean isRotating(ZoneFolder folder) {
        try {
            return KeyRotation.unfinishedIn(folder).isPresent();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static EdgeEnrollment edges(KubernetesClient client, ZoneFolder folder, Clock clock) {
        CertificateAuthority authority = CertificateAuthority.load(
                folder.certificate(ZonePki.PUBLIC_CA), folder.key(ZonePki.PUBLIC_CA), clock, new SecureRandom());
        String routers = HexFormat.of().formatHex(new RouterAuthority.Local(authority).peerSecret());
        return new EdgeEnrollment(client, authority, () -> EdgeGateway.secrets(folder, routers), clock);
    }

    /** Keeps the stored revocations until the grants have been read. */
    private static Duration deny(ControlMachine machine, Optional<Set<String>> groups) throws IOException {
        Revocations revocations = new Revocations(machine);
        revocations.ensure();
        if (groups.isPresent()) {
            revocations.file().deny(groups.get());
        }
        return REVOCATION_INTERVAL;
    }

    private static ZoneProfile profile(KubernetesClient client, ControlMachine machine, ZoneKey meshKey) {
        ZoneSettings zone = ZoneSettings.from(client.configMaps()
                .inNamespace(SystemNames.NAMESPACE)
                .withName(SystemNames.ZONE_CONFIG_MAP)
                .require());
        List<ControlMember> members = ControlMembers.read(client);
        List<ZoneProfile.Control> controls = members.stream()
                .map(member -> new ZoneProfile.Control(member.address(), member.meshAddress()))
                .toList();
        return new ZoneProfile(
                zone.name(),
                machine.record().range(),
                meshKey.base64(),
                controls,
                zone.registry(),
                OwnChain.urls(zone, members));
    }
}
