// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import net.statemesh.api.ZoneSettings;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.client.TowerRegistry;
import net.statemesh.cluster.service.Service;
import net.statemesh.directory.GatewayEndpoint;
import net.statemesh.directory.ZoneRegistry;
import net.statemesh.directory.ZoneReport;
import net.statemesh.gateway.GatewayConfig;
import net.statemesh.gateway.GatewayKeys;
import net.statemesh.gateway.RegionService;
import net.statemesh.gateway.kube.RegionRoles;
import net.statemesh.gateway.linux.Tunnel;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.RegionRecord;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.network.GatewayNamespace;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.role.KubeconfigAccess;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.RegionTraffic;
import net.statemesh.mesh.membership.MeshJson;

/** The region service, which runs only in a zone that belongs to a region. */
public final class RegionProgram implements Program {
    private static final String NAME = "region";
    private static final String KUBECONFIG = "kubeconfig";
    private static final List<ZoneIdentity> IDENTITIES = List.of(new ZoneIdentity(
            NAME, new Subject(RegionRoles.GROUP, RegionRoles.GROUP), Usage.CLIENT, List.of(), List.of()));

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Component> components(Site site) {
        return Files.exists(RegionRecord.file(site.folder()))
                ? List.of(new Local(NAME, site, new GatewayNamespace(site.zone().network()), IDENTITIES))
                : List.of();
    }

    @Override
    public List<ControlComponent> onControlMachine(ControlMachine machine) {
        return Files.exists(RegionRecord.file(machine.folder()))
                ? List.of(new OnControlMachine(NAME, machine, IDENTITIES))
                : List.of();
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
                                : ZoneRegistry.read(chain.now()).entriesIn(config.region()))) {
            life.untilSignalled();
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

    private record Local(String name, Site site, GatewayNamespace gateway, List<ZoneIdentity> identities)
            implements Component {
        @Override
        public void writeFiles() {
            ZoneRecord zone = site.zone();
            Path file = config(site.folder());
            site.storeKubeconfig(
                    name, "https://" + site.rootAddress() + ":" + zone.apiPort(), file.resolveSibling(KUBECONFIG));
            // All zones of this machine share the folder with the sockets of wireguard-go, so their interfaces need
            // different names.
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
        }

        @Override
        public ComponentSpec spec(Launch launch) throws IOException {
            return launch.inNetwork(gateway.name())
                    .ofProduct(
                            name,
                            name,
                            config(site.folder()),
                            List.of("127.0.0.1:" + site.zone().apiPort()));
        }

        @Override
        public Optional<String> missing(ApiClient api) {
            return ControlComponent.unlessListening(gateway.address(), GatewayEndpoint.DEFAULT_PORT);
        }

        @Override
        public void whenReady() {
            try (KubernetesClient administrator =
                    RoleClient.of(site.zone().apiUrl(), site.folder().pki(), ZoneIdentity.ADMIN.name())) {
                RegionRoles.install(
                        administrator, region(site.folder()), site.zone().domain());
            }
        }
    }

    private record OnControlMachine(String name, ControlMachine machine, List<ZoneIdentity> identities)
            implements ControlComponent {
        @Override
        public Service configure() throws IOException {
            ZoneSettings zone = machine.settings();
            Path file = config(machine.folder());
            PrivateFile.write(file.resolveSibling(KUBECONFIG), Files.readAllBytes(machine.kubeconfig(name)));
            Tunnel.Settings tunnel = new Tunnel.Settings(
                    RegionTraffic.INTERFACE_PREFIX,
                    GatewayEndpoint.DEFAULT_PORT,
                    machine.addresses().range(),
                    Ipv4Range.of(machine.meshAddress()));
            PrivateFile.write(
                    file,
                    MeshJson.write(new GatewayConfig(
                            zone.name(),
                            region(machine.folder()),
                            zone.domain(),
                            zone.chain().isEmpty() ? List.of() : zone.chainUrls(),
                            tunnel,
                            "127.0.0.1:" + zone.httpsPort(),
                            List.of())));
            return Host.product(name, "StateMesh region service", name, "--config", file.toString())
                    .reading(file)
                    .withUnitSettings("KillMode=process");
        }

        @Override
        public Optional<String> missing() {
            return missingReport("127.0.0.1");
        }

        @Override
        public List<Port> ports() {
            return List.of(Port.tcp(GatewayEndpoint.DEFAULT_PORT), Port.udp(GatewayEndpoint.DEFAULT_PORT));
        }

        @Override
        public void beforeStart(KubernetesClient administrator) {
            RegionRoles.install(
                    administrator, region(machine.folder()), machine.settings().domain());
        }

        @Override
        public List<Path> backedUp() {
            return List.of(
                    RegionRecord.file(machine.folder()),
                    RegionRecord.home(machine.folder()).resolve(GatewayKeys.FILE));
        }
    }
}
