// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.client.KeyFile;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.service.Services;
import net.statemesh.daemon.Daemon;
import net.statemesh.join.EnrollmentErrors;
import net.statemesh.join.client.ApiBalancer;
import net.statemesh.join.client.NodeFolder;
import net.statemesh.join.client.NodeTrust;
import net.statemesh.join.protocol.ZoneProfile;
import net.statemesh.launcher.console.ZoneConsole;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.launcher.host.Host;
import net.statemesh.launcher.role.Role;
import net.statemesh.launcher.role.RoleLife;
import net.statemesh.launcher.shared.SharedProcess;
import net.statemesh.launcher.supervisor.LogRotation;
import net.statemesh.launcher.upgrade.UpgradePoller;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Renews an edge machine's certificates, follows the zone's settings, and forwards to its API servers and consoles. */
final class EdgeProgram implements Program {
    private static final Duration INTERVAL = Duration.ofSeconds(30);
    private static final Logger LOG = LoggerFactory.getLogger(EdgeProgram.class);

    @Override
    public String name() {
        return EdgeMachine.SERVICE;
    }

    @Override
    public Optional<Role> role() {
        return Optional.of(new Role(Set.of(), Set.of(), "", _ -> run(NodePaths.MACHINE)));
    }

    @Override
    public List<ProcessDefinition> onEdgeMachine(EdgeMachine machine) {
        ProcessDefinition own = ProcessDefinition.ofRole(name(), "StateMesh edge service", name())
                .sharing(SharedProcess.MACHINE)
                .startingWithMesh();
        return Stream.concat(Stream.of(own), EdgeGateway.of(machine).stream()).toList();
    }

    private static void run(NodePaths paths) throws IOException, InterruptedException {
        EdgeMachine stored = EdgeMachine.read(paths);
        ZoneProfile zone = stored.state().zone();
        try (RoleLife life = new RoleLife();
                ApiBalancer api = new ApiBalancer(NodeFolder.API_PORT, zone.inMesh(NodeFolder.API_PORT));
                ApiBalancer console = new ApiBalancer(ZoneConsole.CONTROL_PORT, zone.inMesh(ZoneConsole.CONTROL_PORT));
                Daemon _ = Daemon.start(
                        "renewal",
                        Set.of(IOException.class, StateMeshException.class),
                        new Renewals(paths, List.of(api, console)));
                Daemon _ = UpgradePoller.start();
                Daemon _ = HealthAssembly.onEdgeMachine(stored);
                Daemon _ = Daemon.start("log-rotation", Set.of(IOException.class), () -> {
                    if (Files.isDirectory(stored.home(IngressProgram.NAME))) {
                        LogRotation.rotate(stored.home(IngressProgram.NAME));
                    }
                    return INTERVAL;
                })) {
            life.untilSignalled();
        }
    }

    private static final class Renewals implements Daemon.Turn {
        private final NodePaths paths;
        private final List<ApiBalancer> balancers;
        private final Services services = Host.services();
        private List<Object> applied = List.of();

        Renewals(NodePaths paths, List<ApiBalancer> balancers) {
            this.paths = paths;
            this.balancers = balancers;
        }

        @Override
        public Duration take() throws IOException {
            try {
                NodeFolder.State state =
                        paths.node().renew(EdgeMachine.read(paths).state(), KeyFile.read(paths.nodeKey()));
                balancers.forEach(balancer -> balancer.use(state.zone().inMesh(balancer.port())));
                apply(EdgeMachine.fetch(paths, state));
                new NodeTrust(paths.node()).follow(state, KeyFile.read(paths.nodeKey()), (renewed, added, removed) -> {
                    new TrustRestarts(paths).run(renewed, added, removed);
                    apply(EdgeMachine.fetch(paths, renewed));
                });
            } catch (StateMeshException e) {
                if (e.code().equals(EnrollmentErrors.REVOKED)) {
                    retire();
                }
                throw e;
            }
            return INTERVAL;
        }

        /** Restarts what has changed. A join starts the router first, and an administrator may have stopped it. */
        private void apply(EdgeMachine machine) throws IOException {
            List<Object> inputs = List.of(machine, Files.readString(paths.node().clientCertificate()));
            if (inputs.equals(applied) || !services.state(IngressProgram.NAME).running()) {
                return;
            }
            List<Service> changed = new ArrayList<>(Programs.configureEdge(machine, false));
            changed.removeAll(services.installed());
            // The router comes first and alone, because a new version of a shared component ends this process.
            for (Service service : changed) {
                LOG.info("event=restarting service={}", service.name());
                services.start(List.of(service));
            }
            applied = inputs;
        }

        /** A removed machine reaches no replica, so it must not attract clients or other zones. */
        private void retire() throws IOException {
            for (Service service : services.installed()) {
                if (Set.of(IngressProgram.NAME, EdgeGateway.NAME, EgressProgram.NAME)
                        .contains(service.name())) {
                    services.remove(service.name());
                    EdgeMachine.removeTunnel();
                }
            }
        }
    }
}
