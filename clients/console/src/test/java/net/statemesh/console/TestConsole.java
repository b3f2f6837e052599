// SPDX-License-Identifier: Apache-2.0
package net.statemesh.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.Labels;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.access.ConsoleNames;
import net.statemesh.api.access.UserNames;
import net.statemesh.cli.access.UserObjects;
import net.statemesh.cli.client.ApiClient;
import net.statemesh.cli.client.ApiPaths;
import net.statemesh.cli.client.Kubeconfig;
import net.statemesh.cli.client.TokenAccounts;
import net.statemesh.console.zone.ConsoleConfig;
import net.statemesh.console.zone.ZoneAccess;
import net.statemesh.identity.AlternativeNames;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Subject;
import net.statemesh.identity.Usage;
import net.statemesh.kube.embedded.ApiServer;
import net.statemesh.kube.embedded.ApiServerConfig;
import net.statemesh.kube.embedded.authz.NodeLabels;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.payments.evm.MemoryChain;
import net.statemesh.zone.Master;
import net.statemesh.zone.MasterConfig;
import net.statemesh.zone.install.ConsoleManifests;
import net.statemesh.zone.install.ZoneInstaller;
import org.jspecify.annotations.Nullable;

/** A console with its own permissions, beside a real API server, master and EVM. The zone has no nodes, router or billing. */
public final class TestConsole implements AutoCloseable {
    public static final String ORIGIN = "https://console.test-1.example.test";
    public static final long CHAIN_ID = 7;

    private static final Duration VALID = Duration.ofDays(1);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);
    private static @Nullable TestConsole shared;

    private final Parts parts = new Parts();
    private final CertificateAuthority authority =
            CertificateAuthority.create("test", List.of(), VALID, Clock.systemUTC(), new SecureRandom());
    private final MemoryChain chain = new MemoryChain(CHAIN_ID, Instant.now().getEpochSecond());
    private final AtomicReference<Duration> ahead = new AtomicReference<>(Duration.ZERO);
    private final AtomicInteger names = new AtomicInteger();
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Path folder = Files.createTempDirectory("console-test");
    private final URI api;
    private final ApiClient administrator;
    private final ZoneAccess zone;
    private final List<Integer> ports = new ArrayList<>();

    private TestConsole() throws Exception {
        Path ca = folder.resolve("ca.crt");
        authority.store(ca, folder.resolve("ca.key"));
        issue("server", new Subject("kube"));
        Path certificate = folder.resolve("server.crt");
        Path key = folder.resolve("server.key");
        ApiServer server = parts.keep(ApiServer.start(new ApiServerConfig(
                        folder.resolve("data"),
                        List.of("127.0.0.1:0"),
                        certificate,
                        key,
                        ca,
                        certificate,
                        key,
                        ca,
                        new NodeLabels(Labels.GIVEN_TO_NODES, Labels.SAID_ONCE_BY_NODES))
                .withServiceAddresses(Ipv4Range.of("10.64.192.0/18"))));
        api = URI.create("https://127.0.0.1:" + server.port());
        administrator = parts.keep(new ApiClient(identity("admin", new Subject("admin", "system:masters"))));
        KubernetesClient client = parts.keep(new KubernetesClientBuilder()
                .withConfig(new ConfigBuilder(Config.empty())
                        .withMasterUrl(api.toString())
                        .withCaCertFile(ca.toString())
                        .withClientCertFile(folder + "/admin.crt")
                        .withClientKeyFile(folder + "/admin.key")
                        .withClientKeyAlgo("EC")
                        .build())
                .build());
        new ZoneInstaller(client, ConsoleManifests.roles())
                .onOwnEngine()
                .install(new ZoneSettings("test-1", "example.test", 443, 80, ""));
        parts.keep(Master.start(client, MasterConfig.oneOfSeveral("statemesh:master")))
                .ready()
                .get(60, TimeUnit.SECONDS);
        var rpc = chain.serve();
        parts.keep(() -> rpc.stop(0));
        Kubeconfig own = identity("console", new Subject(ConsoleNames.USER));
        zone = parts.keep(new ZoneAccess(new ConsoleConfig(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                Optional::empty,
                () -> own,
                Optional.empty(),
                Optional.empty(),
                Optional.of("http://127.0.0.1:" + rpc.getAddress().getPort()),
                Optional.empty())));
        for (int i = 0; i < 2; i++) {
            ports.add(parts.keep(new ConsoleServer(zone, () -> Instant.now().plus(ahead.get()), CHECK_INTERVAL))
                    .port());
        }
    }

    /** Returns the zone that all tests of this JVM share, with the default settings and the real time. */
    public static synchronized TestConsole reset() {
        if (shared == null) {
            try {
                shared = new TestConsole();
            } catch (Exception e) {
                throw new IllegalStateException("the test zone does not start", e);
            }
            Runtime.getRuntime().addShutdownHook(new Thread(shared::close));
        }
        shared.ahead.set(Duration.ZERO);
        UserObjects.changeSettings(shared.administrator, Map::clear);
        return shared;
    }

    public ApiClient administrator() {
        return administrator;
    }

    public ZoneAccess zone() {
        return zone;
    }

    public MemoryChain chain() {
        return chain;
    }

    /** Moves the clock of the console, but not that of the API server. */
    public void advance(Duration time) {
        ahead.updateAndGet(time::plus);
    }

    /** Takes the arguments of {@code statemesh users settings}. */
    public void set(String... settings) {
        UserObjects.changeSettings(
                administrator,
                data -> Stream.of(settings)
                        .map(each -> each.split("=", 2))
                        .forEach(pair -> data.put(pair[0], pair[1])));
    }

    /** Returns a name that no other test has. */
    public String name(String prefix) {
        return prefix + names.incrementAndGet();
    }

    public TestBrowser browser() {
        return browser(0);
    }

    /** Two instances of the console serve the zone, as on two control machines. */
    public TestBrowser browser(int instance) {
        return new TestBrowser(http, URI.create("http://127.0.0.1:" + ports.get(instance)));
    }

    /** Adds a user as {@code statemesh users add} does, and returns the token. */
    public String addUser(String name) {
        return new TokenAccounts(administrator, UserNames.NAMESPACE)
                .create(name, Map.of(UserNames.LABEL, "true"), VALID, _ -> {})
                .bearer();
    }

    /** Adds a user, and returns a browser in which they are signed in. */
    public TestBrowser signedIn(String name) {
        TestBrowser browser = browser();
        browser.post("/api/login/token", Map.of("token", addUser(name))).expect(200);
        return browser;
    }

    /** Creates a project as the administrator, and returns its name when it is ready. */
    public String project(String owner) {
        String name = name("project");
        ObjectNode project = TokenAccounts.object(ApiGroup.API_VERSION, "Project", name);
        project.putObject("spec").put("owner", owner);
        administrator.create(ApiPaths.projects(), project);
        eventually(() -> assertThat(administrator
                        .get(ApiPaths.project(name))
                        .at("/status/phase")
                        .asText())
                .isEqualTo("Ready"));
        return name;
    }

    public static void eventually(Runnable assertion) {
        await().atMost(Duration.ofSeconds(60)).pollDelay(Duration.ZERO).untilAsserted(assertion::run);
    }

    private Kubeconfig identity(String name, Subject subject) throws IOException {
        issue(name, subject);
        return new Kubeconfig(api, name, read("ca.crt"), read(name + ".crt"), read(name + ".key"), null);
    }

    private void issue(String name, Subject subject) {
        authority
                .issue(
                        subject,
                        new AlternativeNames(List.of(), List.of(InetAddress.getLoopbackAddress())),
                        Usage.CLIENT_AND_SERVER,
                        VALID)
                .store(folder.resolve(name + ".crt"), folder.resolve(name + ".key"));
    }

    private String read(String file) throws IOException {
        return Files.readString(folder.resolve(file));
    }

    @Override
    public void close() {
        http.shutdownNow();
        parts.close();
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
