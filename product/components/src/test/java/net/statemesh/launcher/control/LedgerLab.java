// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.upstream.ControlVersions;
import net.statemesh.cluster.upstream.UpstreamInstaller;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZoneIdentity;
import net.statemesh.launcher.program.Programs;
import net.statemesh.launcher.role.RoleClient;
import net.statemesh.machine.Parts;
import org.awaitility.core.ThrowingRunnable;

/** Control machines that run only billing and its database. They share one real etcd and API server in a further namespace. */
final class LedgerLab implements AutoCloseable {
    static final String BRIDGE = "smledger";
    static final String ZONE = "test";
    private static final String NETWORK = "198.19.68.";
    static final String STORE = NETWORK + ControlMember.MAX_MACHINES;
    private static final String HOST = NETWORK + 254;

    private final Parts parts = new Parts();
    private final List<Machine> machines = new ArrayList<>();
    private final Path folder;
    private KubernetesClient administrator;
    private Machine store;

    record Machine(ControlMachine control, NamespaceServices services) {
        ControlPlane plane() {
            return new ControlPlane(
                    services,
                    Programs::controlStages,
                    new ControlProgress(_ -> {}, _ -> {}, Duration.ofMinutes(2)),
                    Clock.systemUTC());
        }

        ControlLedger ledger() {
            return new ControlLedger(plane(), control);
        }

        String url() {
            return "https://" + control.address() + ":10290";
        }

        String sql(String statement) {
            return services.run("PGPASSWORD=$(cat " + control.folder().root()
                    + "/postgres/password) psql -XAt -h 127.0.0.1 -p 15430 -U billing -c \"" + statement + "\"");
        }

        String page(String path) {
            return services.run("curl -sS --noproxy 127.0.0.1 -m 5 http://127.0.0.1:15431" + path);
        }
    }

    LedgerLab(Path folder) {
        this.folder = folder;
    }

    /** Returns the administrator's client. */
    KubernetesClient start(int chainPort) throws IOException {
        NamespaceServices.onHost("ip link add " + BRIDGE + " address 02:00:00:00:68:01 up type bridge");
        parts.keep(() -> NamespaceServices.onHost("ip link delete " + BRIDGE));
        NamespaceServices.onHost("ip address add " + HOST + "/24 dev " + BRIDGE);
        Process chain = new ProcessBuilder(forward(HOST, ControlMachine.CHAIN_PORT, "127.0.0.1:" + chainPort)
                        .command())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        parts.keep(chain::destroy);
        Path binaries = new UpstreamInstaller(folder.resolve("upstream"), _ -> {})
                .install(
                        ControlVersions.PROGRAMS,
                        Optional.ofNullable(System.getProperty("statemesh.binaries"))
                                .map(Path::of));
        store = machine(ControlMember.MAX_MACHINES, ControlRecord.Phase.CREATING, binaries.toString());
        ControlMachine control = store.control();
        store.plane().issueCertificates(control);
        store.services()
                .start(List.of(new EtcdComponent(control).configure(), new ApiServerComponent(control).configure()));
        administrator = parts.keep(client(store, ZoneIdentity.ADMIN.name()));
        eventually(() -> ZoneObjects.install(administrator, control, List.of(), UnaryOperator.identity()));
        ControlMembers.update(administrator, _ -> List.of());
        return administrator;
    }

    KubernetesClient client(Machine machine, String identity) {
        return RoleClient.of(
                store.control().record().self().apiUrl(),
                machine.control().folder().pki(),
                identity);
    }

    /** Lists a new machine, which has only the zone's keys. */
    Machine join(int number) throws IOException {
        Machine machine = machine(number, ControlRecord.Phase.ESTABLISHED, "");
        for (String file : ControlPki.SHARED_FILES) {
            Files.copy(
                    store.control().folder().pki().resolve(file),
                    machine.control().home("pki").resolve(file));
        }
        machine.services()
                .start(List.of(forward("127.0.0.1", ControlMachine.API_PORT, STORE + ":" + ControlMachine.API_PORT)));
        ControlMembers.update(
                administrator,
                known -> MemberRules.including(known, machine.control().record().self()));
        return machine;
    }

    private Machine machine(int number, ControlRecord.Phase phase, String binaries) throws IOException {
        ControlMember self =
                ControlMember.numbered("control-" + number, number, NETWORK + number, ZoneAddresses.DEFAULT);
        ZoneSettings settings = new ZoneSettings(
                ZONE,
                "example.com",
                443,
                80,
                STORE + ":5000",
                "",
                "http://" + HOST + ":" + ControlMachine.CHAIN_PORT,
                EdgeSettings.from(Map.of()));
        ControlRecord record = new ControlRecord(
                ControlRecord.FORMAT,
                phase,
                self,
                false,
                settings,
                ZoneAddresses.DEFAULT.toString(),
                false,
                binaries,
                List.of());
        ZoneFolder home = new ZoneFolder(Files.createDirectories(folder.resolve(self.name())));
        Machine machine = new Machine(
                new ControlMachine(home, record).save(record),
                parts.keep(new NamespaceServices(home.logs(), BRIDGE, number, self.address(), self.meshAddress())));
        machines.add(machine);
        return machine;
    }

    static Service forward(String address, int port, String target) {
        return Service.of(
                "forward-" + port,
                "",
                List.of(
                        "socat",
                        "TCP-LISTEN:" + port + ",fork,reuseaddr,nodelay,backlog=128,bind=" + address,
                        "TCP:" + target + ",nodelay"));
    }

    /** Restarts the services that exit meanwhile, as a service manager does. */
    void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(3))
                .pollInSameThread()
                .pollInterval(Duration.ofSeconds(1))
                .ignoreExceptionsMatching(
                        e -> e instanceof StateMeshException || e instanceof KubernetesClientException)
                .untilAsserted(() -> {
                    for (Machine machine : machines) {
                        machine.services().restartExited();
                    }
                    assertion.run();
                });
    }

    @Override
    public void close() {
        parts.close();
    }
}
