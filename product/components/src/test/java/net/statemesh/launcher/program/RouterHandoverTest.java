// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import net.statemesh.api.ZoneSettings;
import net.statemesh.cluster.service.Service;
import net.statemesh.cluster.service.ServiceState;
import net.statemesh.cluster.service.Services;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.ingress.Limits;
import net.statemesh.ingress.RouterConfig;
import net.statemesh.ingress.route.ApplicationRoutes;
import net.statemesh.ingress.route.Balancing;
import net.statemesh.ingress.route.Endpoint;
import net.statemesh.ingress.route.SavedRoutes;
import net.statemesh.launcher.host.RouterHandover;
import net.statemesh.launcher.process.Command;
import net.statemesh.machine.Json;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces real router processes under traffic and without an API server, in namespaces of their own. It needs root. */
@Tag("acceptance")
class RouterHandoverTest {
    private static final String HOST = "shop.zone.example.com";
    private static final int PORT = 8080;
    private static final int BACKEND_PORT = 9000;

    @Test
    void noRequestFailsWhileTheRouterIsReplaced(@TempDir Path folder) {
        List<String> command = new ArrayList<>(List.of(
                "unshare",
                "--net",
                "--pid",
                "--kill-child",
                "--mount-proc",
                "sh",
                "-ec",
                "ip link set lo up; exec \"$@\"",
                "sh"));
        command.addAll(java(folder.toString()));

        Command.Result result = Command.attempt(command, Duration.ofMinutes(10));

        assertThat(result.exitCode()).as(result.output()).isZero();
    }

    /** Becomes a router or the scenario. */
    public static void main(String[] words) throws Exception {
        Thread.currentThread().setUncaughtExceptionHandler((_, failure) -> {
            failure.printStackTrace();
            System.exit(1);
        });
        if (words.length > 1) {
            Programs.run(List.of(words));
        } else {
            replaceTwice(Path.of(words[0]));
        }
        System.exit(0);
    }

    private static void replaceTwice(Path folder) throws Exception {
        HttpServer backend = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), BACKEND_PORT), 0, "/", exchange -> {
                    exchange.getRequestBody().readAllBytes();
                    exchange.sendResponseHeaders(200, -1);
                    exchange.close();
                });
        backend.start();
        String config = writeFiles(folder).toString();
        Children children = new Children();
        Services services = new RouterHandover(children, children::pids);
        // Like the router of release 5662684c, the first one does not share its ports.
        services.start(List.of(Service.of("ingress", "first", java("ingress", "--config", config))));
        await().atMost(Duration.ofMinutes(3)).ignoreExceptions().untilAsserted(RouterHandoverTest::post);
        AtomicBoolean isDone = new AtomicBoolean();
        FutureTask<Boolean> traffic = new FutureTask<>(() -> {
            while (!isDone.get()) {
                post();
            }
            return true;
        });
        Thread.ofPlatform().start(traffic);

        for (String description : List.of("second", "third")) {
            long before = children.pids().get("ingress");
            services.start(List.of(
                    Service.of("ingress", description, java("ingress", "--config", config, "--handover", "main"))));
            assertThat(children.pids()).containsOnlyKeys("ingress").doesNotContainValue(before);
        }

        isDone.set(true);
        traffic.get();
        assertThat(folder.resolve("access-standby.log")).isNotEmptyFile();
        assertThat(folder.resolve("standby")).doesNotExist();
    }

    private static void post() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), PORT)) {
            socket.getOutputStream()
                    .write(("POST / HTTP/1.1\r\nHost: " + HOST + "\r\nConnection: close\r\nContent-Length: 1\r\n\r\nx")
                            .getBytes(UTF_8));
            assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                    .startsWith("HTTP/1.1 200");
        }
    }

    private static Path writeFiles(Path folder) throws IOException {
        Path certificate = folder.resolve("ca.crt");
        Path key = folder.resolve("ca.key");
        CertificateAuthority.create("test", List.of(), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom())
                .store(certificate, key);
        List<Endpoint> replicas = List.of(new Endpoint("127.0.0.1", BACKEND_PORT, "shop-1"));
        ApplicationRoutes shop = new ApplicationRoutes(
                "default",
                "shop",
                1,
                List.of(new ApplicationRoutes.PathClaim(HOST, "/", false, 80, Balancing.ROUND_ROBIN, replicas)),
                replicas);
        Files.write(
                folder.resolve("routes.json"),
                Json.bytes(new SavedRoutes(
                        new ZoneSettings("zone", "example.com", 443, 80, ""), List.of(shop), List.of())));
        Path kubeconfig = Files.writeString(folder.resolve("kubeconfig"), """
                current-context: zone
                contexts: [{name: zone, context: {cluster: zone, user: router}}]
                clusters: [{name: zone, cluster: {server: "https://127.0.0.1:6443"}}]
                users: [{name: router, user: {token: none}}]
                """);
        List<String> https = List.of("[::]:443");
        RouterConfig config = new RouterConfig(
                kubeconfig,
                https,
                List.of("[::]:80"),
                List.of("[::]:" + PORT),
                "127.0.0.1:" + RouterHandover.STATUS_PORT,
                certificate,
                key,
                folder,
                null,
                0,
                Limits.DEFAULTS,
                https,
                List.of("127.0.0.1:53"));
        return Files.writeString(folder.resolve("ingress.json"), config.toJson());
    }

    private static List<String> java(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                ProcessHandle.current().info().command().orElseThrow(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-XX:-UsePerfData",
                "-cp",
                System.getProperty("java.class.path"),
                RouterHandoverTest.class.getName()));
        command.addAll(List.of(arguments));
        return command;
    }

    private static final class Children implements Services {
        private final Map<String, Service> installed = new HashMap<>();
        private final Map<String, Process> running = new HashMap<>();

        Map<String, Long> pids() {
            return running.keySet().stream()
                    .collect(Collectors.toMap(
                            name -> name, name -> running.get(name).pid()));
        }

        @Override
        public void start(List<Service> services) throws IOException {
            for (Service service : services) {
                if (service.equals(installed.get(service.name())) && running.containsKey(service.name())) {
                    continue;
                }
                stop(service.name());
                installed.put(service.name(), service);
                running.put(
                        service.name(),
                        new ProcessBuilder(service.command()).inheritIO().start());
            }
        }

        @Override
        public void stop(String name) {
            Process process = running.remove(name);
            if (process != null) {
                process.destroy();
                process.onExit().join();
            }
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
            return new ServiceState(running.get(name).isAlive(), 0);
        }

        @Override
        public List<String> log(String name, int lines) {
            return List.of();
        }
    }
}
