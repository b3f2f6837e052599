// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cluster.service.Service;
import net.statemesh.launcher.billing.LedgerDatabase;
import net.statemesh.launcher.component.Component;
import net.statemesh.launcher.component.Launch;
import net.statemesh.launcher.component.Site;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.preflight.RequiredPackage;
import net.statemesh.launcher.supervisor.ComponentSpec;
import net.statemesh.postgres.PostgresServer;

/** The zone's own PostgreSQL server, which holds the ledger. */
final class PostgresProgram implements Program {
    private static final String NAME = "postgres";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean isEssential() {
        return false;
    }

    @Override
    public List<Component> components(Site site) {
        return LedgerDatabase.of(site).server().<Component>map(Server::new).stream()
                .toList();
    }

    @Override
    public List<ControlComponent> onControlMachine(ControlMachine machine) {
        return LedgerDatabase.onControlMachine(machine.folder())
                .server()
                .<ControlComponent>map(ControlServer::new)
                .stream()
                .toList();
    }

    private record Server(PostgresServer server) implements Component {
        @Override
        public String name() {
            return NAME;
        }

        @Override
        public List<ZoneIdentity> identities() {
            return List.of();
        }

        @Override
        public void writeFiles() throws IOException {
            server.initialize();
        }

        @Override
        public ComponentSpec spec(Launch launch) throws IOException {
            return launch.ofPackage(NAME, server.command(), server.passwordFile());
        }

        @Override
        public Optional<String> missing(ApiClient api) {
            return ControlComponent.unlessListening("127.0.0.1", server.port());
        }
    }

    private record ControlServer(PostgresServer server) implements ControlComponent {
        @Override
        public String name() {
            return NAME;
        }

        @Override
        public List<Port> ports() {
            return List.of(Port.tcp(server.port()));
        }

        @Override
        public List<RequiredPackage> packages() {
            return List.of(LedgerDatabase.PACKAGE);
        }

        /** After SIGTERM, the server would wait for its clients. */
        @Override
        public Service configure() throws IOException {
            server.initialize();
            return Service.of(NAME, "StateMesh zone: PostgreSQL", server.command())
                    .reading(server.passwordFile())
                    .withUnitSettings("KillSignal=SIGINT", "KillMode=mixed");
        }

        @Override
        public Optional<String> missing() {
            return ControlComponent.unlessListening("127.0.0.1", server.port());
        }
    }
}
