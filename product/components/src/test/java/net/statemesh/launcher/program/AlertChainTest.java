// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.service.ServiceState;
import net.statemesh.cluster.service.Services;
import net.statemesh.daemon.Daemon;
import net.statemesh.daemon.SmallHttpServer.Response;
import net.statemesh.launcher.prometheus.AlertReceiver;
import net.statemesh.launcher.prometheus.AlertRules;
import net.statemesh.launcher.prometheus.AlertTiming;
import net.statemesh.launcher.prometheus.Alertmanager;
import net.statemesh.launcher.prometheus.MonitoringWatch;
import net.statemesh.launcher.prometheus.Prometheus;
import net.statemesh.launcher.prometheus.ReceiverStore;
import net.statemesh.machine.Parts;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real Prometheus and Alertmanager deliver to a webhook and a mail server on loopback. Only the checks are made up. It needs root. */
@Tag("machines")
class AlertChainTest {
    private static final AlertTiming TIMING = new AlertTiming(10);
    private static final String LOOPBACK = "127.0.0.1";
    private static final String PASSWORD = "p\"ä\\ss: #{{ word }}";

    private final Parts parts = new Parts();
    private final Map<String, Process> processes = new HashMap<>();
    private final List<String> mail = new CopyOnWriteArrayList<>();
    private final Services services = new ChildServices();

    @TempDir
    Path root;

    private AlertFixture zone;
    private AlertRules rules;
    private Prometheus prometheus;
    private ReceiverStore store;
    private ReceiverSync sync;

    @BeforeEach
    void prepare() throws IOException {
        zone = parts.keep(new AlertFixture(root));
        zone.http.serve(
                "/metrics",
                _ -> Response.text(
                        200, "text/plain", """
                statemesh_health_check{check="component",subject="etcd"} 2
                statemesh_health_check{check="node",standby="",subject="node-1"} 2
                statemesh_health_check{check="disk",subject=""} 0
                statemesh_health_check{check="node",standby="true",subject="node-2"} 2
                statemesh_health_evaluated_timestamp_seconds %d
                """.formatted(Instant.now().getEpochSecond())));
        rules = new AlertRules("z", "control-1", zone.http.address().getPort());
        prometheus = new Prometheus(zone.folder);
        prometheus.enableIfAvailable(true, _ -> {});
        Alertmanager.installIfAvailable(true, _ -> {});
        prometheus.writeFiles(LOOPBACK, List.of(), rules, TIMING);
        store = new ReceiverStore(zone.administrator);
        sync = new ReceiverSync(zone.folder, services, rules);
    }

    @AfterEach
    void stop() throws IOException {
        for (String name : List.copyOf(processes.keySet())) {
            services.remove(name);
            services.log(name, 0).forEach(System.err::println);
        }
        parts.close();
    }

    @Test
    void alertsArriveWithoutTheApiServerAndHungMonitoringIsReported() throws Exception {
        services.start(List.of(Service.of(Prometheus.NAME, "", prometheus.command(LOOPBACK))));
        eventually(() -> assertThat(prometheus.problem()).isEmpty());
        AlertReceiver.Email email = new AlertReceiver.Email(
                List.of("ops@example.test"), "zone@example.test", startMailServer(), "ops", PASSWORD);
        set(new AlertReceiver("1", zone.url("/hook"), zone.url("/beat"), email));
        zone.api.close();

        eventually(() -> assertThat(zone.received)
                .containsOnly(
                        "/hook firing Test",
                        "/beat firing Watchdog",
                        "/hook firing ComponentDown etcd",
                        "/hook firing NodeUnhealthy node-1"));
        eventually(() -> assertThat(String.join("\n", mail).replace("=\n", ""))
                .contains(
                        "RCPT TO:<ops@example.test>",
                        "firing on control-1: The component etcd",
                        "runbook.md#componentdown"));
        assertThat(mail)
                .contains(
                        "EHLO example.test",
                        "AUTH PLAIN " + Base64.getEncoder().encodeToString(("\0ops\0" + PASSWORD).getBytes(UTF_8)));
        assertThat(OperatorAlerts.changes(prometheus.alerts(), Set.of("node-2", "node-3")))
                .as("node-1 has failed, node-2 is still unhealthy, and node-3 has recovered")
                .isEqualTo(Map.of("node-1", true, "node-3", false));

        MonitoringWatch watch = new MonitoringWatch(zone.folder, rules.labels());
        for (String name : List.of(Prometheus.NAME, Alertmanager.NAME)) {
            for (String status : List.of("firing", "resolved")) {
                new ProcessBuilder(
                                "kill",
                                status.equals("firing") ? "-STOP" : "-CONT",
                                Long.toString(processes.get(name).pid()))
                        .start()
                        .waitFor();
                eventually(() -> {
                    watch.take();
                    assertThat(zone.received).contains("/hook " + status + " ComponentDown " + name);
                });
            }
        }
    }

    @Test
    void alertmanagerFollowsTheReceiverAndKeepsItSecret() throws Exception {
        sync.follow(zone.administrator, TIMING);
        assertThat(processes).isEmpty();
        set(new AlertReceiver("1", zone.url("/broken/s3cret"), "", null));
        eventually(() -> assertThat(services.log(Alertmanager.NAME, 0).toString())
                .contains("status code 500")
                .doesNotContain("s3cret"));
        assertThat(store.status().toString()).doesNotContain("s3cret");

        set(new AlertReceiver("2", zone.url("/new"), "", null));
        eventually(() -> assertThat(zone.received).contains("/new firing Test"));
        Process running = processes.get(Alertmanager.NAME);
        new ReceiverSync(zone.folder, services, rules).follow(zone.administrator, TIMING);
        assertThat(running.info().user()).contains("prometheus");
        assertThat(readSilences("alertmanager/alerts")).isZero();
        assertThat(readSilences("pki/admin"))
                .as("the exit code with a certificate of the zone CA")
                .isPositive();

        store.remove();
        sync.follow(zone.administrator, TIMING);
        assertThat(running.isAlive()).isFalse();
        assertThat(new Alertmanager(zone.folder).config()).doesNotExist();
    }

    private int readSilences(String identity) throws IOException, InterruptedException {
        return new ProcessBuilder(
                        "curl",
                        "-f",
                        "--noproxy",
                        "*",
                        "--cacert",
                        "alertmanager/alerts-ca.crt",
                        "--cert",
                        identity + ".crt",
                        "--key",
                        identity + ".key",
                        "https://127.0.0.1:" + Alertmanager.PORT + "/api/v2/silences")
                .directory(zone.folder.root().toFile())
                .start()
                .waitFor();
    }

    private void set(AlertReceiver receiver) {
        store.set(receiver);
        eventually(() -> {
            sync.follow(zone.administrator, TIMING);
            assertThat(store.status().orElseThrow().of("control-1")).contains(ReceiverStore.READY);
        });
    }

    private void eventually(ThrowingRunnable assertion) {
        await().pollInSameThread()
                .pollInterval(Duration.ofSeconds(1))
                .atMost(Duration.ofMinutes(2))
                .failFast(
                        "a server has exited",
                        () -> !processes.values().stream().allMatch(Process::isAlive))
                .untilAsserted(assertion);
    }

    private String startMailServer() throws IOException {
        ServerSocket server = parts.keep(new ServerSocket(0, 8, InetAddress.ofLiteral(LOOPBACK)));
        parts.keep(Daemon.start("smtp", Set.of(IOException.class), () -> {
            try (Socket client = server.accept()) {
                BufferedReader in = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
                client.getOutputStream().write("220 ready\r\n".getBytes(UTF_8));
                boolean isInBody = false;
                for (String line = in.readLine(); line != null; line = in.readLine()) {
                    mail.add(line);
                    if (!isInBody || line.equals(".")) {
                        isInBody = line.equals("DATA");
                        String reply = switch (line.replaceFirst(" .*", "")) {
                            case "EHLO" -> "250-hello\r\n250 AUTH PLAIN";
                            case "AUTH" -> "235 ok";
                            case "DATA" -> "354 ok";
                            case "QUIT" -> "221 ok";
                            default -> "250 ok";
                        };
                        client.getOutputStream().write((reply + "\r\n").getBytes(UTF_8));
                    }
                }
            }
            return Duration.ZERO;
        }));
        return LOOPBACK + ":" + server.getLocalPort();
    }

    private final class ChildServices implements Services {
        private final Map<String, Service> installed = new HashMap<>();

        @Override
        public void start(List<Service> all) throws IOException {
            for (Service service : all) {
                if (!service.equals(installed.put(service.name(), service))) {
                    stop(service.name());
                    processes.put(
                            service.name(),
                            new ProcessBuilder(service.command())
                                    .redirectError(root.resolve(service.name()).toFile())
                                    .start());
                }
            }
        }

        @Override
        public void stop(String name) {
            Optional.ofNullable(processes.remove(name))
                    .ifPresent(process -> process.destroyForcibly().onExit().join());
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
            return new ServiceState(processes.containsKey(name), 0);
        }

        @Override
        public List<String> log(String name, int lines) throws IOException {
            return Files.readAllLines(root.resolve(name));
        }
    }
}
