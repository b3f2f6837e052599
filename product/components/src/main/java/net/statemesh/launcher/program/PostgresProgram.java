// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.nio.file.Files;
import java.util.List;
import java.util.stream.IntStream;
import net.statemesh.cluster.service.Service;
import net.statemesh.launcher.billing.LedgerDatabase;
import net.statemesh.launcher.billing.LedgerRecord;
import net.statemesh.launcher.billing.LedgerStore;
import net.statemesh.launcher.control.ControlComponent;
import net.statemesh.launcher.control.ControlLedger;
import net.statemesh.launcher.control.ControlMachine;
import net.statemesh.launcher.control.ControlMember;
import net.statemesh.launcher.control.Port;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.preflight.RequiredPackage;
import net.statemesh.launcher.prometheus.AddressWait;
import net.statemesh.postgres.PatroniMember;
import net.statemesh.postgres.PostgresServer;

/** The zone's own PostgreSQL server, which holds the ledger. Patroni runs it once the zone has a second control machine. */
final class PostgresProgram implements Program {
    private static final String NAME = ControlLedger.DATABASE;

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
                ? BillingProgram.database(control)
                        .server()
                        .map(server -> place instanceof Placement.OnControlMachine(ControlMachine machine)
                                        && LedgerRecord.in(machine.folder()).isReplicated()
                                ? replicated(machine, server)
                                : definition(server))
                        .stream()
                        .toList()
                : List.of();
    }

    private static ProcessDefinition replicated(ControlMachine machine, PostgresServer server) {
        ZoneFolder folder = machine.folder();
        LedgerRecord record = LedgerRecord.in(folder);
        List<String> peers = IntStream.range(0, ControlMember.MAX_MACHINES)
                .mapToObj(index -> machine.addresses().controlAddress(index).toString())
                .toList();
        PatroniMember member = new PatroniMember(server, machine.name(), machine.meshAddress(), peers);
        String identity = LedgerStore.IDENTITY.name();
        PatroniMember.Store store = new PatroniMember.Store(
                ControlMachine.LOCAL_API,
                LedgerStore.NAMESPACE,
                LedgerStore.CLUSTER,
                folder.certificate(ZonePki.ZONE_CA),
                folder.certificate(identity),
                folder.key(identity));
        return ProcessDefinition.of(
                        NAME,
                        () -> Service.of(
                                        NAME,
                                        "StateMesh zone: PostgreSQL under Patroni",
                                        AddressWait.before(member.command(), member.address()))
                                // Operators' nodes are in the mesh too.
                                .withUnitSettings(
                                        "KillMode=mixed",
                                        "IPAddressDeny=any",
                                        "IPAddressAllow=localhost " + String.join(" ", peers)))
                .configuredBy(
                        member.configFile(),
                        () -> member.configure(store, record.majorVersion(), record.replicationPassword()))
                .identities(List.of(LedgerStore.IDENTITY))
                .ports(Port.tcp(server.port()), Port.tcp(PatroniMember.apiPort(server)))
                .packages(LedgerDatabase.REPLICATION_PACKAGES.toArray(RequiredPackage[]::new))
                .readyUnless(
                        () -> ControlComponent.unlessListening("127.0.0.1", server.port())
                                .map(
                                        problem -> Files.exists(server.data())
                                                ? problem
                                                : "it waits for a primary; on the machine that has the ledger, see 'statemesh host logs zone-maintenance'"));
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
