// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import net.statemesh.api.SystemNames;
import net.statemesh.cluster.service.Service;
import net.statemesh.daemon.Metrics;
import net.statemesh.daemon.StatusPages;
import net.statemesh.daemon.StatusPages.Page;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.launcher.console.ZoneConsole;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.HealthProbe;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.image.OnDemandImages;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.prometheus.ApplicationMetrics;
import net.statemesh.launcher.prometheus.Prometheus;
import net.statemesh.launcher.registry.ReplicaServer;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.role.RoleOptions;
import net.statemesh.machine.Parts;
import net.statemesh.zone.Master;
import net.statemesh.zone.MasterConfig;
import net.statemesh.zone.install.ConsoleManifests;
import net.statemesh.zone.install.RegistryRoles;
import net.statemesh.zone.usage.ResourceMetrics;

/** The master of a control machine. Its process also runs {@link ControlImages}. */
final class ControlMasterProgram implements Program {
    private static final String NAME = "zone-master";
    private static final String USER = "statemesh:master";
    private static final int STATUS_PORT = 19_630;
    private static final ZoneIdentity IDENTITY =
            new ZoneIdentity(NAME, new Subject(USER, SystemNames.MASTERS_GROUP), Usage.CLIENT, List.of(), List.of());

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(new Role(Set.of("--data"), Set.of(), "--data DIR", ControlMasterProgram::run));
    }

    @Override
    public List<ControlComponent> onControlMachine(ControlMachine machine) {
        return List.of(new OnControlMachine(NAME, machine));
    }

    private static void run(RoleOptions options) throws IOException, InterruptedException {
        ControlMachine machine = ControlMachine.read(new ZoneFolder(options.file("--data")));
        ZoneFolder folder = machine.folder();
        InetSocketAddress heartbeats = new InetSocketAddress(machine.meshAddress(), ControlMachine.API_PORT);
        OnDemandImages images =
                OnDemandImages.of(folder, machine.registry(), machine.settings().registry());
        MasterConfig config = new MasterConfig(USER, machine.name() + "_" + UUID.randomUUID(), heartbeats)
                .providing(images)
                .following(new ChainNodeSets());
        try (RoleLife life = new RoleLife();
                Parts parts = new Parts()) {
            KubernetesClient client = parts.keep(RoleClient.of(ControlMachine.LOCAL_API, folder.pki(), NAME));
            Master master = parts.keep(Master.start(client, config));
            ControlImages.start(parts, machine, IDENTITY, client, images);
            if (machine.record().ownChain()) {
                ChainAdmissions.start(machine, client, parts);
            }
            // The JDK reads its HTTP server's limits once, so the token service must have set them by now.
            ResourceMetrics usage = ControlMetrics.start(parts, machine, NAME, client, master);
            parts.keep(Meters.inMaster(client, master));
            parts.keep(ZoneConsole.start(machine, RegistryTokens.PORT));
            parts.keep(new ApplicationMetrics(client, master::leads, ControlRouter.STATUS_PORT)
                    .serve(new Prometheus(folder), machine.meshAddress(), () -> ControlMetrics.allPods(usage)));
            Metrics metrics = parts.keep(new Metrics(master.figures()));
            parts.keep(StatusPages.start(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), STATUS_PORT),
                    Map.of(
                            Metrics.PATH,
                            metrics::page,
                            "/readyz",
                            () -> Page.verdict(
                                    master.standing().isDone() && master.isAlive(),
                                    "it must take part in the leader election\n"))));
            life.untilSignalledOrFailed(master.ready());
        }
    }

    private record OnControlMachine(String name, ControlMachine machine) implements ControlComponent {
        @Override
        public List<ZoneIdentity> identities() {
            List<ZoneIdentity> own = List.of(
                    IDENTITY,
                    RegistryTokens.REVIEWER,
                    ZoneConsole.IDENTITY,
                    ControlMetrics.IDENTITY,
                    ControlRegistry.identity(machine));
            return new Prometheus(machine.folder()).withIdentity(machine.meshAddress(), own);
        }

        @Override
        public List<Port> ports() {
            return List.of(
                    Port.udp(ControlMachine.API_PORT),
                    Port.tcp(RegistryTokens.PORT),
                    Port.tcp(ReplicaServer.PORT),
                    Port.tcp(STATUS_PORT),
                    Port.tcp(ZoneConsole.CONTROL_PORT),
                    Port.tcp(ControlMetrics.PORT));
        }

        @Override
        public List<HasMetadata> manifests() {
            return Stream.concat(
                            Stream.concat(RegistryRoles.all().stream(), ConsoleManifests.roles().stream()),
                            ControlMetrics.manifests(machine).stream())
                    .toList();
        }

        @Override
        public Service configure() throws IOException {
            return Host.product(
                            name,
                            "StateMesh zone: master",
                            NAME,
                            "--data",
                            machine.folder().root().toString())
                    // A machine that takes over the chain restarts its master, which then admits nodes there.
                    .withEnvironment(
                            "STATEMESH_VALIDATES",
                            Boolean.toString(machine.record().ownChain()))
                    .confinedTo(machine.home(ControlRegistry.NAME), ZoneConsole.home(machine));
        }

        @Override
        public Optional<String> missing() {
            return HealthProbe.problem(machine.folder(), "http://127.0.0.1:" + STATUS_PORT + "/readyz");
        }
    }
}
