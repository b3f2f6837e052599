// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import net.statemesh.api.LocalNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.service.Service;
import net.statemesh.daemon.Daemon;
import net.statemesh.daemon.Metrics;
import net.statemesh.identity.Subject;
import net.statemesh.ingress.Limits;
import net.statemesh.ingress.Router;
import net.statemesh.ingress.RouterConfig;
import net.statemesh.ingress.route.Endpoint;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.console.ZoneConsole;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.HealthProbe;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.folder.PrivateFile;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.folder.ZoneRecord;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.host.RouterHandover;
import net.statemesh.launcher.network.OuterInterface;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.zone.install.RouterPods;
import org.jspecify.annotations.Nullable;

/** The HTTPS router. */
public final class IngressProgram implements Program {
    public static final String NAME = RouterHandover.ROUTER;

    static final int CONTROL_STATUS_PORT = RouterHandover.STATUS_PORT;
    private static final String DESCRIPTION = "StateMesh zone: router";
    private static final List<String> ALL_ADDRESSES = List.of("[::]");

    private record Credentials(
            Path kubeconfig,
            Path zoneCa,
            Path publicCa,
            @Nullable Path publicCaKey) {}

    /** Where it reads what it was told. */
    public static Path config(ZoneFolder folder) {
        return folder.ingress().resolve("ingress.json");
    }

    /** How it reaches the API server as itself. */
    public static Path kubeconfig(ZoneFolder folder) {
        return folder.ingress().resolve("kubeconfig");
    }

    /**
     * Writes the configuration of a router outside a cluster.
     *
     * @param dnsPort 0: none
     * @param status host:port where it tells how it is; null: any free port
     */
    public static void writeConfig(ZoneFolder folder, int httpsPort, int httpPort, int dnsPort, @Nullable String status)
            throws IOException {
        writeConfig(folder, ALL_ADDRESSES, httpsPort, httpPort, dnsPort, status, null);
    }

    private static void writeConfig(
            ZoneFolder folder,
            List<String> addresses,
            int httpsPort,
            int httpPort,
            int dnsPort,
            @Nullable String status,
            @Nullable Endpoint console)
            throws IOException {
        IntFunction<List<String>> at =
                port -> addresses.stream().map(address -> address + ":" + port).toList();
        RouterConfig config = new RouterConfig(
                kubeconfig(folder),
                at.apply(httpsPort),
                at.apply(httpPort),
                List.of(),
                status,
                folder.caCertificate(),
                folder.key(ZonePki.PUBLIC_CA),
                folder.ingress(),
                folder.log("access"),
                0,
                Limits.DEFAULTS,
                at.apply(httpsPort),
                dnsPort == 0 ? List.of() : at.apply(dnsPort),
                console);
        PrivateFile.write(config(folder), config.toJson());
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<ProcessDefinition> processes(Placement place) {
        return switch (place) {
            case Placement.LocalZone zone -> List.of(inLocalZone(zone));
            case Placement.OnControlMachine control -> List.of(onMachine(control.machine()));
            // Routers hold TLS keys, so they never run on operators' machines.
            case Placement.LocalNode _, Placement.EnrolledNode _ -> List.of();
        };
    }

    @Override
    public List<ProcessDefinition> onEdgeMachine(EdgeMachine machine) {
        Path home = machine.home(NAME);
        Path file = home.resolve("ingress.json");
        NodeFolder node = machine.paths().node();
        return List.of(ProcessDefinition.of(
                        NAME,
                        () -> machineService(file)
                                .reading(node.clientCertificate())
                                .confinedTo(home))
                .configuredBy(file, () -> {
                    PrivateFile.write(machine.publicCa(), machine.profile().publicCa());
                    RouterConfig config = machineConfig(
                            machine.profile().zone(),
                            machine.profile().address(),
                            home,
                            new Credentials(node.kubeconfig(), node.authority(), machine.publicCa(), null));
                    if (Files.notExists(file)) {
                        new EdgeAuthority(machine).prepare(config);
                    }
                    PrivateFile.write(file, config.toJson());
                }));
    }

    @Override
    public Optional<Progress> progress(Site site, UnaryOperator<String> shortened) {
        ZoneRecord zone = site.zone();
        return Optional.of(new Progress(
                NAME,
                "https :" + zone.httpsPort() + " · http :" + zone.httpPort() + " · CA "
                        + shortened.apply(site.folder().caCertificate().toString())));
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(new Role(
                Set.of("--config"),
                Set.of(RouterHandover.OPTION),
                "--config FILE [--handover main|standby]",
                IngressProgram::run));
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        String handover = options.text(RouterHandover.OPTION);
        if (handover != null
                && !Set.of(RouterHandover.AS_MAIN, RouterHandover.AS_STANDBY).contains(handover)) {
            throw new StateMeshException(
                    LauncherErrors.BAD_OPTION, "--handover '" + handover + "' is not accepted.", "use main or standby");
        }
        RouterConfig config = RouterConfig.read(options.file("--config"));
        try (RoleLife life = new RoleLife();
                StandbyRouter standby = RouterHandover.AS_STANDBY.equals(handover) ? new StandbyRouter(config) : null;
                Router router =
                        start(standby == null ? DnsAddresses.addTo(config) : standby.config(), handover != null);
                Daemon _ = Meters.inRouter(router)) {
            life.untilSignalled();
        }
    }

    private static Router start(RouterConfig config, boolean sharesPorts) throws IOException {
        if (config.stateDirectory().startsWith(EdgeMachine.folder(NodePaths.MACHINE)) && config.publicCaKey() == null) {
            return Router.startSharingPorts(config, new EdgeAuthority(EdgeMachine.read(NodePaths.MACHINE)));
        }
        return sharesPorts ? Router.startSharingPorts(config, null) : Router.start(config);
    }

    private static Service machineService(Path config) throws IOException {
        return Host.product(
                NAME, DESCRIPTION, NAME, "--config", config.toString(), RouterHandover.OPTION, RouterHandover.AS_MAIN);
    }

    @Override
    public List<HasMetadata> pods(ZoneSettings zone, String image) {
        return List.of(RouterPods.daemonSet(zone, image));
    }

    private static List<ZoneIdentity> identities() {
        return List.of(ZoneIdentity.client(NAME, new Subject("statemesh:ingress", "statemesh:ingress")));
    }

    private static ProcessDefinition inLocalZone(Placement.LocalZone place) {
        Site site = place.site();
        ZoneFolder folder = site.folder();
        ZoneRecord zone = site.zone();
        String status = "127.0.0.1:" + site.routerStatusPort();
        return ProcessDefinition.ofConfig(NAME, DESCRIPTION, NAME, config(folder), () -> {
                    site.storeKubeconfig(NAME, zone.apiUrl(), kubeconfig(folder));
                    writeConfig(
                            folder,
                            LocalNames.isLocal(zone.domain()) ? localAddresses(site) : ALL_ADDRESSES,
                            zone.httpsPort(),
                            zone.httpPort(),
                            site.edge().dnsPort(),
                            status,
                            ZoneConsole.endpoint(folder, ZoneConsole.port(site)));
                })
                .identities(identities())
                .needs(place.apiAddress())
                .metricsAt("http://" + status + Metrics.PATH)
                .readyUnless(() -> ReadyPage.unlessListening("127.0.0.1:" + zone.httpsPort())
                        .or(() -> ReadyPage.unlessListening("127.0.0.1:" + zone.httpPort())));
    }

    /** Pods, nodes and the other zones of a local region connect to the bridge. A machine can lack IPv6. */
    private static List<String> localAddresses(Site site) throws IOException {
        return NetworkInterface.getByInetAddress(InetAddress.ofLiteral("::1")) == null
                ? List.of("127.0.0.1", site.rootAddress())
                : List.of("127.0.0.1", "[::1]", site.rootAddress());
    }

    private static ProcessDefinition onMachine(ControlMachine machine) {
        ZoneSettings zone = machine.settings();
        Path file = config(machine.folder());
        return ProcessDefinition.of(NAME, () -> machineService(file))
                .configuredBy(file, () -> writeConfig(machine))
                .identities(identities())
                .asService(service -> service.confinedTo(machine.home(NAME)))
                .ports(
                        Port.tcp(zone.httpsPort()),
                        Port.udp(zone.httpsPort()),
                        Port.tcp(zone.httpPort()),
                        Port.tcp(CONTROL_STATUS_PORT))
                .readyUnless(() ->
                        HealthProbe.problem(machine.folder(), "http://127.0.0.1:" + CONTROL_STATUS_PORT + "/readyz"));
    }

    private static void writeConfig(ControlMachine machine) throws IOException {
        ZoneFolder folder = machine.folder();
        Credentials credentials = new Credentials(
                machine.kubeconfig(NAME),
                folder.certificate(ZonePki.ZONE_CA),
                folder.caCertificate(),
                folder.key(ZonePki.PUBLIC_CA));
        PrivateFile.write(
                config(folder),
                machineConfig(machine.settings(), machine.address(), machine.home(NAME), credentials)
                        .toJson());
    }

    private static RouterConfig machineConfig(ZoneSettings zone, String address, Path home, Credentials credentials)
            throws IOException {
        List<String> https = List.of("[::]:" + zone.httpsPort());
        int dnsPort = zone.edge().dnsPort();
        // DnsAddresses adds the other external addresses when the router starts.
        return new RouterConfig(
                credentials.kubeconfig(),
                https,
                List.of("[::]:" + zone.httpPort()),
                List.of(),
                "127.0.0.1:" + CONTROL_STATUS_PORT,
                credentials.publicCa(),
                credentials.publicCaKey(),
                home,
                home.resolve("access.log"),
                0,
                Limits.DEFAULTS,
                https,
                dnsPort == 0
                        ? List.of()
                        : List.of(OuterInterface.localAddress(address).getHostAddress() + ":" + dnsPort),
                ZoneConsole.endpoint(credentials.zoneCa(), ZoneConsole.CONTROL_PORT));
    }
}
