// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.node.ZoneAddresses;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.service.ServiceState;
import net.statemesh.cluster.service.Services;
import net.statemesh.cluster.upstream.ControlVersions;
import net.statemesh.cluster.upstream.UpstreamInstaller;
import net.statemesh.daemon.Daemon;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.pki.ZonePki;
import net.statemesh.launcher.process.Command;
import net.statemesh.machine.Parts;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Rotates the keys of a real etcd, API server and controller manager in a network namespace. */
@Tag("machines")
class RotationMachinesTest {
    @Test
    @Timeout(600)
    void oldCredentialsWorkUntilTheRotationFinishes(@TempDir Path folder) throws IOException, InterruptedException {
        Path binaries = new UpstreamInstaller(folder.resolve("upstream"), _ -> {})
                .install(
                        ControlVersions.PROGRAMS,
                        Optional.ofNullable(System.getProperty("statemesh.binaries"))
                                .map(Path::of));
        Path options = Files.writeString(
                folder.resolve("options"),
                "-XX:TieredStopAtLevel=1 -XX:-UsePerfData -cp " + System.getProperty("java.class.path"));
        SystemProgram.Result result = SystemProgram.of(List.of(
                        "unshare",
                        "--net",
                        "--pid",
                        "--kill-child",
                        "--mount-proc",
                        ProcessHandle.current().info().command().orElseThrow(),
                        "@" + options,
                        getClass().getName(),
                        folder.resolve("zone").toString(),
                        binaries.toString()))
                .limit(Duration.ofMinutes(9))
                .run();
        assertThat(result.exitCode()).as(result.output() + result.errors()).isZero();
    }

    /** Runs inside the namespace. */
    public static void main(String[] words) throws Exception {
        Command.run(List.of("ip", "link", "set", "lo", "up"));
        ZoneFolder folder = new ZoneFolder(Path.of(words[0]));
        ControlRecord record = new ControlRecord(
                ControlRecord.FORMAT,
                ControlRecord.Phase.CREATING,
                ControlMember.numbered("control-1", 1, "127.0.0.2", ZoneAddresses.DEFAULT),
                false,
                new ZoneSettings("test", "example.com", 443, 80, ""),
                ZoneAddresses.DEFAULT.toString(),
                false,
                words[1],
                List.of());
        Processes services = new Processes();
        ControlPlane plane = new ControlPlane(
                services,
                _ -> List.of(),
                new ControlProgress(System.out::println, System.out::println, Duration.ofMinutes(3)),
                Clock.systemUTC());
        plane.startApi(new ControlMachine(folder, record));
        ControlMachine machine =
                new ControlMachine(folder, record).save(record.withPhase(ControlRecord.Phase.ESTABLISHED));
        String token = "kubectl create token user";
        shell(
                machine,
                "kubectl create namespace statemesh-system; kubectl create namespace statemesh-grants; kubectl create serviceaccount user; kubectl create secret generic kept --from-literal=a=b; kubectl patch secret kept -p '{\"immutable\":true}'; cp -a pki old");
        String oldToken = shell(machine, token);
        try (Daemon _ = Daemon.start("rotation", Set.of(IOException.class, KubernetesClientException.class), () -> {
            try (Parts clients = new Parts()) {
                return new RotationFollower(() -> plane, folder).follow(() -> clients.keep(machine.administrator()));
            }
        })) {
            try (KubernetesClient client = machine.administrator()) {
                ControlMembers.update(client, _ -> record.members());
                ZoneRotation rotation = new ZoneRotation(plane, machine, client);
                assertThatThrownBy(() -> rotation.finish(Set.of(), () -> {})).hasMessageContaining("no rotation");
                assertThatThrownBy(() -> rotation.start(Set.of("control-1"))).hasMessageContaining("--without");
                rotation.start(Set.of());
                rotation.start(Set.of());
                assertThat(rotation.status().phase()).isEqualTo("Issuing");
            }
            assertThat(statuses(machine, "old", oldToken)).isEqualTo("200 200 200");
            String newToken = shell(machine, token);

            services.interrupts.set(true);
            try (KubernetesClient client = machine.administrator()) {
                ZoneRotation rotation = new ZoneRotation(plane, machine, client);
                assertThatThrownBy(() -> rotation.finish(Set.of(), () -> {
                            throw new IOException("interrupted");
                        }))
                        .hasMessage("interrupted");
                rotation.finish(Set.of(), () -> {});
                assertThat(rotation.status().phase()).isEqualTo("None");
            }
            assertThat(statuses(machine, "old", oldToken)).isEqualTo("401 401 000");
            assertThat(statuses(machine, "pki", newToken)).isEqualTo("200 200 200");
        }
        assertThat(
                        shell(
                                machine,
                                "etcdctl --endpoints=https://127.0.0.1:2379 --cacert=pki/etcd-ca.crt --cert=pki/etcd-client.crt --key=pki/etcd-client.key get /registry/secrets/default/kept | grep -ao 'v1:key-[0-9a-f]*'"))
                .isEqualTo("v1:key-" + KeyRotation.in(folder).orElseThrow().id());
        assertThat(shell(machine, "kubectl get secret kept -o jsonpath={.data.a} | base64 -d"))
                .isEqualTo("b");
        assertThat(
                        shell(
                                machine,
                                "until kubectl -n kube-system get configmap extension-apiserver-authentication -o jsonpath={.data.client-ca-file} 2>/dev/null; do :; done"))
                .isEqualTo(Files.readString(folder.certificate(ZonePki.ZONE_CA)).strip());
    }

    /** Tries a certificate and a token at the API server, and a certificate at etcd. */
    private static String statuses(ControlMachine machine, String pki, String token) {
        return shell(machine, "cd " + pki + "; token=" + token + "\n" + """
                status() { curl -sk --noproxy '*' -o /dev/null -w '%{http_code} ' "$@" || true; }
                status --cert admin.crt --key admin.key https://127.0.0.1:6443/api
                status -H "Authorization: Bearer $token" https://127.0.0.1:6443/api
                status --cert etcd-client.crt --key etcd-client.key https://127.0.0.1:2379/version
                """);
    }

    private static String shell(ControlMachine machine, String script) {
        return Command.run(List.of(
                        "sh",
                        "-ec",
                        "cd %s; export HOME=$PWD KUBECONFIG=kubeconfig PATH=%s:$PATH; %s"
                                .formatted(
                                        machine.folder().root(),
                                        machine.record().binaries(),
                                        script)))
                .strip();
    }

    private static final class Processes implements Services {
        /** Makes the next restart fail between the stop and the start. */
        final AtomicBoolean interrupts = new AtomicBoolean();

        private final Map<String, Service> installed = new ConcurrentHashMap<>();
        private final Map<String, Process> running = new ConcurrentHashMap<>();

        @Override
        public void start(List<Service> services) throws IOException {
            for (Service service : services) {
                if (!service.equals(installed.get(service.name()))) {
                    stop(service.name());
                    if (interrupts.getAndSet(false)) {
                        throw new IOException("interrupted");
                    }
                    running.put(
                            service.name(),
                            new ProcessBuilder(service.command())
                                    .redirectErrorStream(true)
                                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                                    .start());
                    installed.put(service.name(), service);
                }
            }
        }

        @Override
        public void stop(String name) {
            Optional.ofNullable(running.remove(name)).ifPresent(process -> {
                process.destroy();
                process.onExit().join();
            });
        }

        @Override
        public void remove(String name) {
            stop(name);
            installed.remove(name);
        }

        @Override
        public List<Service> installed() {
            return List.copyOf(installed.values());
        }

        @Override
        public ServiceState state(String name) {
            return new ServiceState(
                    running.containsKey(name) && running.get(name).isAlive(), 0);
        }

        @Override
        public List<String> log(String name, int lines) {
            return List.of();
        }
    }
}
