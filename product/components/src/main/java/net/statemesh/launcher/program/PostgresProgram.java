// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.util.List;
import net.statemesh.cluster.service.Service;
import net.statemesh.launcher.billing.LedgerDatabase;
import net.statemesh.launcher.control.Port;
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
    public List<ProcessDefinition> processes(Placement place) {
        return place instanceof Placement.Control control
                ? BillingProgram.database(control).server().map(PostgresProgram::definition).stream()
                        .toList()
                : List.of();
    }

    /** After SIGTERM, the server would wait for its clients. */
    private static ProcessDefinition definition(PostgresServer server) {
        return ProcessDefinition.of(
                        NAME,
                        () -> Service.of(NAME, "StateMesh zone: PostgreSQL", server.command())
                                .withUnitSettings("KillSignal=SIGINT", "KillMode=mixed"))
                .configuredBy(server.passwordFile(), server::initialize)
                .ports(Port.tcp(server.port()))
                .packages(LedgerDatabase.PACKAGE)
                .readyWhenListening("127.0.0.1", server.port());
    }
}
