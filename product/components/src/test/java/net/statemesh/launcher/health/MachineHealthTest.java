// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.billing.escrow.AccountingProgress;
import net.statemesh.cli.client.ClientErrors;
import net.statemesh.cli.health.Check;
import net.statemesh.cli.health.Check.Verdict;
import net.statemesh.cluster.service.InstalledServices;
import net.statemesh.cluster.service.Service;
import net.statemesh.daemon.Metrics;
import net.statemesh.daemon.StatusPages;
import net.statemesh.daemon.StatusPages.Page;
import net.statemesh.launcher.host.ServiceProcesses;
import net.statemesh.launcher.role.RolePages;
import net.statemesh.machine.Json;
import net.statemesh.machine.SystemProgram;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineHealthTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    @Test
    void suspendedAndExitedServicesAreNamed(@TempDir Path root) throws Exception {
        Process process = new ProcessBuilder("cat").start();
        try {
            new InstalledServices(root).put(List.of(Service.of("etcd", "", List.of("cat"))));
            List<List<String>> commands = new ArrayList<>();
            ServiceProcesses processes = new ServiceProcesses(root, Optional.of(command -> {
                commands.add(command);
                return new SystemProgram.Result(0, false, (process.isAlive() ? process.pid() : 0) + "\n", "");
            }));
            assertThat(check(processes).passes()).isTrue();

            new ProcessBuilder("sh", "-c", "kill -STOP " + process.pid())
                    .start()
                    .waitFor();
            await().atMost(TIMEOUT).until(() -> check(processes).fails());
            assertThat(check(processes).line()).contains("component etcd on one", "kill -CONT " + process.pid());
            assertThat(commands).hasSize(1);

            process.destroyForcibly().waitFor();
            assertThat(check(processes).line()).contains("does not run", "logs etcd");
        } finally {
            process.destroyForcibly();
        }
    }

    private static Check check(ServiceProcesses processes) throws IOException {
        Probes probes = new Probes("logs", (int) TIMEOUT.toMillis());
        processes.pids().forEach((name, pid) -> probes.component(name, pid, false, Optional::empty));
        return probes.await("one", TIMEOUT).getFirst();
    }

    @ParameterizedTest
    @CsvSource({"0,'',PASSING", "1000,The root is disputed.,FAILING"})
    void servicesThatRespondAreJudgedByTheirResults(
            int behindSeconds, String problem, Verdict verdict, @TempDir Path root) throws IOException {
        String block = "{\"result\": {\"number\": \"0x10\", \"timestamp\": \"0x%x\"}}"
                .formatted(
                        behindSeconds == 0
                                ? Instant.now().plus(Duration.ofDays(1)).getEpochSecond()
                                : 0);
        String progress = Json.text(new AccountingProgress(behindSeconds, "", behindSeconds, problem));
        HttpServer server = HttpServer.create(RolePages.onLoopback(0), 0);
        Map.of("/rpc", block, AccountingProgress.PATH, progress)
                .forEach((path, body) -> server.createContext(path, exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
                    }
                }));
        server.start();
        try {
            String url = "http://127.0.0.1:" + server.getAddress().getPort();
            Probes probes = new Probes("logs", (int) TIMEOUT.toMillis());
            probes.chain(List.of(url + "/broken", url + "/rpc"), root.resolve("network.json"));
            probes.billing(URI.create(url), List.of());
            assertThat(probes.await("", TIMEOUT))
                    .extracting(Check::name, Check::verdict)
                    .containsExactly(tuple("chain", verdict), tuple("billing", verdict), tuple("settlement", verdict));
        } finally {
            server.stop(0);
        }
    }

    @Test
    void standbyOfBillingFailsOnlyIfNoMachineIsActive() throws IOException {
        try (StatusPages standby =
                StatusPages.start(RolePages.onLoopback(0), Map.of("/readyz", () -> Page.verdict(true, "")))) {
            String address = "127.0.0.1:" + standby.address().getPort();
            Probes probes = new Probes("logs", (int) TIMEOUT.toMillis());
            probes.billing(URI.create("http://" + address), List.of(address));
            probes.billing(URI.create("http://" + address), List.of());
            assertThat(probes.await("", TIMEOUT)).map(Check::cause).containsExactly("Billing is active on no machine.");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "PT12H,PT8H10M,PASSING",
        "PT12H,PT10H,WARNING",
        "P90D,P61D,PASSING",
        "P90D,P80D,WARNING",
        "P90D,P88D,FAILING",
        "P90D,P91D,FAILING",
        "P90D,-P1D,FAILING",
        "P3650D,P3400D,PASSING"
    })
    void certificateWarnsOnlyAfterItsRenewalWasDue(Duration lifetime, Duration age, Verdict verdict) {
        assertThat(MachineRules.certificate(
                                "a.crt", Instant.EPOCH, Instant.EPOCH.plus(lifetime), Instant.EPOCH.plus(age), "")
                        .verdict())
                .isEqualTo(verdict);
    }

    @ParameterizedTest
    @CsvSource({"150,PASSING", "100,WARNING", "99,FAILING"})
    void diskWarnsBeforeItReachesTheReserve(long freeBytes, Verdict verdict) {
        assertThat(MachineRules.disk(Path.of("/"), freeBytes, 100).verdict()).isEqualTo(verdict);
    }

    @Test
    void failureIsExportedOnceConfirmedEvenIfTheApiIsDown() throws Exception {
        List<Check> checks = new ArrayList<>(List.of(Check.failing("node", "a", "down", "")));
        HealthMonitor monitor = new HealthMonitor(() -> checks, _ -> {
            throw new StateMeshException(ClientErrors.UNREACHABLE, "The API is down.");
        });
        String series = "statemesh_health_check{check=\"node\",standby=\"\",subject=\"a\"} ";
        try (Metrics metrics = new Metrics(monitor)) {
            assertThat(monitor.round()).isLessThan(HealthMonitor.INTERVAL);
            assertThat(metrics.text()).contains(series + "1", "\nstatemesh_health_evaluated_timestamp_seconds ");
            monitor.round();
            System.gc(); // Gauges hold their sources weakly by default.
            assertThat(metrics.text()).contains(series + "2");
            checks.clear();
            assertThat(monitor.round()).isEqualTo(HealthMonitor.INTERVAL);
            assertThat(metrics.text()).doesNotContain(series);
        }
    }

    @Test
    void missingFilterIsNamedButOnlyWarns() {
        Probes probes = new Probes("logs");
        probes.filter(List::of);
        probes.filter(() -> List.of("eth0"));
        probes.filter(() -> {
            throw new IOException("no interface");
        });

        List<Check> checks = probes.await("", TIMEOUT);

        assertThat(checks).map(Check::verdict).containsExactly(Verdict.PASSING, Verdict.WARNING, Verdict.WARNING);
        assertThat(checks.get(1).line()).contains("without the XDP filter on eth0", "logs shield");
    }

    @Test
    void firstMachineThatDeliversAlertsAboutTheZone() {
        List<Check> all = new ArrayList<>(List.of(
                Check.failing("node", "n", "", ""),
                Check.failing("disk", "", "", "").on("c"),
                Check.passing("chain", "", "").on("b"),
                Check.failing("chain", "", "", "").on("c"),
                delivery("Watchdog", "AlertDeliveryFailing").on("a"),
                delivery("Watchdog").on("b"),
                delivery("Watchdog").on("c")));

        assertThat(AlertStandby.leftToOthers("b", all)).isEmpty();
        assertThat(AlertStandby.leftToOthers("c", all)).contains("node n").doesNotContain("disk on c", "chain on c");

        all.set(2, Check.failing("chain", "", "", "").on("b"));
        assertThat(AlertStandby.leftToOthers("c", all)).contains("chain on c");

        all.add(Check.failing("component", "alertmanager", "", "").on("b"));
        assertThat(AlertStandby.leftToOthers("c", all)).isEmpty();
    }

    private static Check delivery(String... alerts) {
        return AlertStandby.delivery(
                Stream.of(alerts)
                        .<JsonNode>map(name -> Json.tree(Map.of("labels", Map.of("alertname", name))))
                        .toList(),
                "");
    }
}
