// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.ZoneSettings;
import net.statemesh.client.TowerRegistry;
import net.statemesh.directory.GatewayEndpoint;
import net.statemesh.directory.Registration;
import net.statemesh.directory.ZoneRegistry;
import net.statemesh.directory.ZoneReport;
import net.statemesh.gateway.GatewayConfig;
import net.statemesh.gateway.GatewayKeys;
import net.statemesh.gateway.RegionService;
import net.statemesh.gateway.kube.RegionRoles;
import net.statemesh.gateway.linux.Tunnel;
import net.statemesh.identity.Subject;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.control.SharedGateway;
import net.statemesh.launcher.control.ZoneAuthority;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.RegionRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.mesh.MeshService;
import net.statemesh.launcher.network.GatewayNamespace;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.role.KubeconfigAccess;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.RegionTraffic;
import net.statemesh.mesh.membership.MeshJson;

/** The region service, which runs only in a zone that belongs to a region. */
public final class RegionProgram implements Program {
    private static final String NAME = "region";
    private static final String DESCRIPTION = "StateMesh region service";
    private static final String KUBECONFIG = "kubeconfig";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<ProcessDefinition> processes(Placement place) {
        if (!(place instanceof Placement.Control control) || !Files.exists(RegionRecord.file(control.folder()))) {
            return List.of();
        }
        ProcessDefinition definition = switch (control) {
            case Placement.LocalZone zone -> inLocalZone(zone);
            case Placement.OnControlMachine(ControlMachine machine) -> onMachine(machine);
        };
        return List.of(definition.identities(
                List.of(ZoneIdentity.client(NAME, new Subject(RegionRoles.GROUP, RegionRoles.GROUP)))));
    }

    @Override
    public List<String> loggers() {
        return List.of("net.statemesh.gateway.");
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(Role.ofFile(RegionProgram::run));
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        Path file = options.file("--config").toAbsolutePath();
        GatewayConfig config = MeshJson.read(Files.readAllBytes(file), GatewayConfig.class);
        TowerRegistry chain = new TowerRegistry(config.chain());
        try (RoleLife life = new RoleLife();
                RegionService _ = RegionService.start(
                        config,
                        file.resolveSibling(""),
                        KubeconfigAccess.read(file.resolveSibling(KUBECONFIG)),
                        () -> config.chain().isEmpty()
                                ? List.of()
                                : ZoneRegistry.read(chain.now()).entriesIn(config.region()),
                        candidates ->
                                publish(new ZoneFolder(file.resolveSibling("..").normalize()), candidates))) {
            life.untilSignalled();
        }
    }

    /** Only a zone with a delegated key can do this. */
    private static void publish(ZoneFolder folder, List<GatewayEndpoint> candidates) {
        try {
            ControlMachine machine = ControlMachine.read(folder);
            ZoneAuthority.delegated(machine)
                    .ifPresent(authority -> ZoneRegistry.read(authority.state())
                            .zone(machine.settings().name())
                            .map(entry -> Registration.gatewayUpdate(entry, candidates))
                            .filter(calls -> !calls.isEmpty())
                            .ifPresent(calls -> authority.send("publish the gateway candidates", calls)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path config(ZoneFolder folder) {
        return RegionRecord.home(folder).resolve("gateway.json");
    }

    private static String region(ZoneFolder folder) {
        return RegionRecord.in(folder).orElseThrow().region();
    }

    private static Optional<String> missingReport(String address) {
        return ReadyPage.lines(address + ":" + GatewayEndpoint.DEFAULT_PORT, ZoneReport.PATH)
                        .filter(List::isEmpty)
                        .isPresent()
                ? Optional.empty()
                : Optional.of("it does not publish the zone's report yet");
    }

    /** It has a network namespace of its own, and therefore cannot share a process. */
    private static ProcessDefinition inLocalZone(Placement.LocalZone place) {
        Site site = place.site();
        ZoneRecord zone = site.zone();
        GatewayNamespace gateway = new GatewayNamespace(zone.network());
        Path file = config(site.folder());
        return ProcessDefinition.ofConfig(NAME, DESCRIPTION, NAME, file, () -> {
                    site.storeKubeconfig(
                            NAME,
                            "https://" + site.rootAddress() + ":" + zone.apiPort(),
                            file.resolveSibling(KUBECONFIG));
                    // All zones of this machine share the folder with the sockets of wireguard-go, so their interfaces
                    // need different names.
                    Tunnel.Settings tunnel = new Tunnel.Settings(
                            RegionTraffic.INTERFACE_PREFIX + zone.network(),
                            GatewayEndpoint.DEFAULT_PORT,
                            gateway.addresses().range(),
                            Ipv4Range.of(gateway.address()));
                    PrivateFile.write(
                            file,
                            MeshJson.write(new GatewayConfig(
                                    zone.name(),
                                    region(site.folder()),
                                    zone.domain(),
                                    site.chain().rpcAt(site.rootAddress()),
                                    tunnel,
                                    site.rootAddress() + ":" + zone.httpsPort(),
                                    List.of(site.rootAddress()))));
                })
                .inNetwork(gateway.name())
                .needs(place.apiAddress())
                .readyWhenListening(gateway.address(), GatewayEndpoint.DEFAULT_PORT)
                .whenReady(() -> {
                    try (KubernetesClient administrator =
                            RoleClient.of(zone.apiUrl(), site.folder().pki(), ZoneIdentity.ADMIN.name())) {
                        RegionRoles.install(administrator, region(site.folder()), zone.domain());
                    }
                });
    }

    private static ProcessDefinition onMachine(ControlMachine machine) {
        ZoneFolder folder = machine.folder();
        ZoneSettings zone = machine.settings();
        Path file = config(folder);
        return ProcessDefinition.ofConfig(NAME, DESCRIPTION, NAME, file, () -> {
                    PrivateFile.write(file.resolveSibling(KUBECONFIG), Files.readAllBytes(machine.kubeconfig(NAME)));
                    Tunnel.Settings tunnel = new Tunnel.Settings(
                            RegionTraffic.INTERFACE_PREFIX,
                            GatewayEndpoint.DEFAULT_PORT,
                            machine.addresses().range(),
                            Ipv4Range.of(machine.meshAddress()));
                    PrivateFile.write(
                            file,
                            MeshJson.write(new GatewayConfig(
                                    zone.name(),
                                    region(folder),
                                    zone.domain(),
                                    zone.chain().isEmpty() ? List.of() : zone.chainUrls(),
                                    tunnel,
                                    "127.0.0.1:" + zone.httpsPort(),
                                    List.of(),
                                    machine.home(MeshService.NAME).toString())));
                })
                .sharing(SharedProcess.MACHINE)
                .ports(Port.tcp(GatewayEndpoint.DEFAULT_PORT), Port.udp(GatewayEndpoint.DEFAULT_PORT))
                .backedUp(RegionRecord.file(folder), RegionRecord.home(folder).resolve(GatewayKeys.FILE))
                .beforeStart(administrator -> {
                    RegionRoles.install(administrator, region(folder), zone.domain());
                    SharedGateway.publish(administrator, folder);
                })
                .readyUnless(() -> missingReport("127.0.0.1"));
    }
}
