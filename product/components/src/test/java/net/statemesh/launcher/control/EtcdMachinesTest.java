// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.SystemNames;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.cluster.etcd.EtcdServer;
import net.statemesh.cluster.kubernetes.KubernetesServers;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.service.Services;
import net.statemesh.cluster.upstream.ControlVersions;
import net.statemesh.cluster.upstream.UpstreamInstaller;
import net.statemesh.daemon.Daemon;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.host.Host;
import net.statemesh.machine.Parts;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs real etcd members and an API server in namespaces. Machine N has the floating address .N, and connects from .10N. */
@Tag("machines")
class EtcdMachinesTest {
    private static final String BRIDGE = "smetcd";
    private static final String NETWORK = "198.19.69.";
    private static final long QUOTA_BYTES = 16 << 20;

    @TempDir
    Path folder;

    private final Parts parts = new Parts();
    private String binaries;
    private Machine first;
    private Machine second;

    private record Machine(ControlMachine control, NamespaceServices services) {
        List<String> command(String step) {
            return List.of(
                    ProcessHandle.current().info().command().orElseThrow(),
                    "-XX:TieredStopAtLevel=1",
                    "-XX:-UsePerfData",
                    "@" + control.folder().root().resolveSibling("classpath"),
                    EtcdMachinesTest.class.getName(),
                    control.folder().root().toString(),
                    step);
        }

        String step(String step) {
            return services.run(String.join(" ", command(step)));
        }

        String etcdctl(String arguments) {
            return services.run(
                    "cd %s; %s/etcdctl --endpoints=https://127.0.0.1:2379 --cacert=etcd-ca.crt --cert=etcd-client.crt --key=etcd-client.key %s"
                            .formatted(control.folder().pki(), control.record().binaries(), arguments));
        }

        void startEtcd() throws IOException {
            Service etcd = new EtcdComponent(control).configure();
            if (Host.hasSystemd()) {
                etcd = EtcdFirewall.before(etcd, control, false); // These namespaces ignore unit settings.
            }
            Path config = control.etcd().home().resolve("etcd.json");
            Files.writeString(config, Files.readString(config).replace("" + EtcdServer.QUOTA_BYTES, "" + QUOTA_BYTES));
            services.start(List.of(etcd));
        }

        String openPortsOfFirst() {
            return services.run("for port in 2379 2380 6443; do if socat -u /dev/null TCP:" + NETWORK
                    + "1:$port,connect-timeout=1 2>/dev/null; then echo $port; fi; done | xargs");
        }
    }

    /** Runs a step inside a machine's namespace. */
    public static void main(String[] words) throws IOException {
        ControlMachine machine = ControlMachine.read(new ZoneFolder(Path.of(words[0])));
        ControlPlane plane = plane(null);
        try (KubernetesClient client = machine.administrator()) {
            switch (words[1]) {
                case "list" ->
                    plane.progress().retry("api", () -> {
                        client.resource(new NamespaceBuilder()
                                        .withNewMetadata()
                                        .withName(SystemNames.NAMESPACE)
                                        .endMetadata()
                                        .build())
                                .serverSideApply();
                        ControlMembers.update(client, _ -> machine.record().members());
                    });
                case "filter" -> {
                    EtcdFirewall firewall = new EtcdFirewall();
                    try (Daemon _ = Daemon.start("filter", Set.of(), () -> {
                        firewall.follow(machine, () -> client, Instant.now());
                        return Duration.ofSeconds(1);
                    })) {
                        System.in.readAllBytes();
                    }
                }
                case "contact" ->
                    System.out.println(JoinContact.find(
                                    machine.folder(),
                                    machine.address(),
                                    machine.record().peers(),
                                    plane)
                            .name());
                case "history" -> new EtcdSpace(machine, QUOTA_BYTES).limitHistory();
                case "maintain" -> new EtcdSpace(machine, QUOTA_BYTES).maintain();
                case "removed" -> System.out.println("removed=" + Removal.isConfirmed(machine));
                case "ready" -> {
                    for (ControlComponent component :
                            List.of(new EtcdComponent(machine), new ApiServerComponent(machine))) {
                        plane.progress().await(component.name(), component::missing);
                    }
                    System.out.println("full=" + new EtcdComponent(machine).isFull());
                }
                default -> throw new IllegalArgumentException(words[1]);
            }
        }
    }

    @AfterEach
    void stop() {
        parts.close();
    }

    @Test
    @Timeout(600)
    void membersWithFloatingAddressesJoinThroughTheFilterAndRecoverFromAFullDatabase() throws IOException {
        Files.writeString(folder.resolve("classpath"), "-cp " + System.getProperty("java.class.path"));
        binaries = new UpstreamInstaller(folder.resolve("upstream"), _ -> {})
                .install(
                        ControlVersions.PROGRAMS,
                        Optional.ofNullable(System.getProperty("statemesh.binaries"))
                                .map(Path::of))
                .toString();
        NamespaceServices.onHost("ip link add " + BRIDGE + " up type bridge");
        parts.keep(() -> NamespaceServices.onHost("ip link delete " + BRIDGE));
        first = machine(1);
        second = machine(2);
        first.startEtcd();
        first.services().start(List.of(new ApiServerComponent(first.control()).configure()));
        assertThat(first.step("ready")).contains("full=false");
        first.step("list");
        assertThat(second.step("removed"))
                .as("a machine that the zone does not list")
                .contains("removed=true");

        onlyAMachineThatJoinsPassesTheFilter();
        rewritingOneKeyDoesNotFillTheDatabase();
        fullDatabaseAllowsRestarts();
        alarmClearsOnceEveryMemberHasRoom();
    }

    private void onlyAMachineThatJoinsPassesTheFilter() throws IOException {
        assertThat(second.openPortsOfFirst()).isEqualTo("2379 2380 6443");
        first.services().start(List.of(Service.of("filter", "", first.command("filter"))));
        eventually(() -> assertThat(second.openPortsOfFirst()).isEqualTo("6443"));

        assertThat(second.step("contact")).contains("control-1");
        String id = first.etcdctl("member add control-2 --learner --peer-urls=https://" + NETWORK + "2:2380")
                .split("\\s+", -1)[1];
        second.startEtcd();
        eventually(() -> first.etcdctl("member promote " + id));
        eventually(() -> second.etcdctl("put kept value"));
        assertThat(machine(3).openPortsOfFirst()).isEqualTo("6443");
        first.services().remove("filter");
    }

    private void rewritingOneKeyDoesNotFillTheDatabase() throws IOException {
        Path value = Files.writeString(folder.resolve("value"), "x".repeat(1 << 18));
        assertThat(first.step("history")).doesNotContain("event=");
        for (int round = 0; round < 2; round++) {
            IntStream.range(0, 36).forEach(_ -> first.etcdctl("put large <" + value));
            assertThat(first.step("history")).contains("event=etcd-history-discarded");
        }
        assertThat(first.etcdctl("alarm list")).isEmpty();
    }

    private void fullDatabaseAllowsRestarts() throws IOException {
        Path value = Files.writeString(folder.resolve("value"), "x".repeat(1 << 18));
        assertThatThrownBy(() -> IntStream.range(0, 200).forEach(_ -> first.etcdctl("put large <" + value)))
                .isInstanceOf(StateMeshException.class);
        assertThat(first.etcdctl("alarm list")).contains("NOSPACE");

        first.services().stop(KubernetesServers.API_SERVER);
        first.services().stop(EtcdServer.SERVICE);
        first.services().run("nft delete table inet statemesh_etcd");
        first.services().start(first.services().installed());
        assertThat(first.step("ready")).contains("full=true");
        assertThat(machine(4).openPortsOfFirst()).as("without zone-maintenance").isEqualTo("6443");
    }

    private void alarmClearsOnceEveryMemberHasRoom() {
        // The members' files grow differently, so the alarm can come while one of them still has room.
        String status = second.etcdctl("endpoint status --write-out=fields | grep -w DBSize");
        boolean secondIsFull = Long.parseLong(status.replaceAll("\\D", "")) >= QUOTA_BYTES / 100 * 95;
        String log = first.step("maintain");
        assertThat(log).contains(secondIsFull ? "event=etcd-full member=" + NETWORK + 2 : "event=etcd-alarm-cleared");
        assertThat(log + second.step("maintain")).contains("event=etcd-defragmented", "event=etcd-alarm-cleared");
        assertThat(first.etcdctl("put another value")).isEqualTo("OK");
        assertThat(first.etcdctl("get kept --print-value-only")).isEqualTo("value");
        assertThat(first.etcdctl("alarm list")).isEmpty();
    }

    private Machine machine(int number) throws IOException {
        ControlMember self =
                ControlMember.numbered("control-" + number, number, NETWORK + number, ZoneAddresses.DEFAULT);
        ControlRecord record = new ControlRecord(
                ControlRecord.FORMAT,
                number == 1 ? ControlRecord.Phase.CREATING : ControlRecord.Phase.JOINING,
                self,
                false,
                new ZoneSettings(
                        "test", "example.com", 443, 80, NETWORK + "1:5000", "", "", EdgeSettings.from(Map.of())),
                ZoneAddresses.DEFAULT.toString(),
                false,
                binaries,
                number == 1 ? List.of() : first.control().record().members());
        ControlMachine control = new ControlMachine(
                        new ZoneFolder(Files.createDirectories(folder.resolve(self.name()))), record)
                .save(record);
        for (String file : number == 1 ? List.<String>of() : ControlPki.SHARED_FILES) {
            Files.copy(
                    first.control().folder().pki().resolve(file),
                    control.home("pki").resolve(file));
        }
        NamespaceServices services = parts.keep(new NamespaceServices(
                control.folder().logs(), BRIDGE, number, NETWORK + (100 + number), self.address(), self.meshAddress()));
        plane(services).issueCertificates(control);
        return new Machine(control, services);
    }

    private static ControlPlane plane(Services services) {
        return new ControlPlane(
                services,
                _ -> List.of(),
                new ControlProgress(System.out::println, _ -> {}, Duration.ofSeconds(90)),
                Clock.systemUTC());
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(1))
                .ignoreException(StateMeshException.class)
                .untilAsserted(assertion);
    }
}
