// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import net.statemesh.api.EdgeSettings;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.route.RulesJson;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.Identity;
import net.statemesh.ingress.route.ApplicationRoutes;
import net.statemesh.ingress.route.Balancing;
import net.statemesh.ingress.route.Endpoint;
import net.statemesh.ingress.route.Handling;
import net.statemesh.ingress.route.Scaled;
import net.statemesh.machine.FreePorts;
import net.statemesh.machine.Tls;
import org.jspecify.annotations.Nullable;

/** A router on loopback whose routes and time a test controls; everything else is real. */
final class RouterFixture implements AutoCloseable {
    static final ZoneSettings ZONE = new ZoneSettings("local-1", "statemesh.localhost", 8443, 8080, "");
    static final int LOOPS = 2;
    static final String SHOP = "shop-abcde.local-1.statemesh.localhost";

    final ManualClock clock = new ManualClock();
    final CertificateAuthority authority;
    final RouterConfig config;
    private final boolean watches;
    private final Natives natives;
    private final List<AutoCloseable> resources = new ArrayList<>();
    private Router router;
    private ZoneSettings zone = ZONE;

    RouterFixture(Path folder) {
        this(folder, Limits.DEFAULTS);
    }

    RouterFixture(Path folder, Limits limits) {
        this(folder, limits, Natives.found());
    }

    RouterFixture(Path folder, Limits limits, Natives natives) {
        this(folder, limits, folder.resolve("no-kubeconfig"), false, natives, false);
        router.routes().apply(ZONE, List.of(), List.of());
    }

    /** A router whose routes come from a real API. */
    static RouterFixture watching(Path folder, Path kubeconfig) {
        return new RouterFixture(folder, Limits.DEFAULTS, kubeconfig, true, Natives.found(), false);
    }

    /** With HTTP/3 and a name server. */
    static RouterFixture ofThePublic(Path folder) {
        return new RouterFixture(
                folder, Limits.DEFAULTS, folder.resolve("no-kubeconfig"), false, Natives.found(), true);
    }

    static RouterFixture alsoListeningAt(Path folder, String address) {
        return new RouterFixture(
                folder, Limits.DEFAULTS, folder.resolve("none"), false, Natives.found(), false, address + ":0");
    }

    private RouterFixture(
            Path folder,
            Limits limits,
            Path kubeconfig,
            boolean watches,
            Natives natives,
            boolean isPublic,
            String... moreHttps) {
        this.natives = natives;
        this.watches = watches;
        Path certificate = folder.resolve("ca.crt");
        Path key = folder.resolve("ca.key");
        authority = CertificateAuthority.loadOrCreate(
                certificate,
                key,
                "test public CA",
                List.of("local-1.statemesh.localhost"),
                Duration.ofDays(3650),
                Clock.systemUTC(),
                new SecureRandom());
        config = new RouterConfig(
                kubeconfig,
                Stream.concat(Stream.of("127.0.0.1:0"), Stream.of(moreHttps)).toList(),
                List.of("127.0.0.1:0"),
                List.of("127.0.0.1:0"),
                null,
                certificate,
                key,
                folder.resolve("state"),
                folder.resolve("access.log"),
                LOOPS,
                limits,
                isPublic ? List.of("127.0.0.1:0") : List.of(),
                // The name server binds the same port for UDP, where an ephemeral one may be in use.
                isPublic ? List.of("127.0.0.1:" + FreePorts.one()) : List.of());
        start();
    }

    private void start() {
        router = Router.start(
                config,
                new RouterEnvironment(clock, new SecureRandom(), false, watches, Duration.ZERO, natives, false));
    }

    void restart(Runnable whileItIsDown) {
        router.close();
        whileItIsDown.run();
        start();
    }

    Router router() {
        return router;
    }

    int port() {
        return router.httpsAddresses().getFirst().getPort();
    }

    int plainPort() {
        return router.plainAddresses().getFirst().getPort();
    }

    int httpPort() {
        return router.httpAddresses().getFirst().getPort();
    }

    /** All paths of {@link #SHOP} go to these local ports. */
    void route(int... backendPorts) {
        route("shop", Balancing.ROUND_ROBIN, backendPorts);
    }

    void route(String application, Balancing balancing, int... backendPorts) {
        List<Endpoint> endpoints = endpoints(backendPorts);
        String host = application + "-abcde.local-1.statemesh.localhost";
        apply(new ApplicationRoutes(
                "default",
                application,
                1,
                List.of(new ApplicationRoutes.PathClaim(host, "/", false, 80, balancing, endpoints)),
                endpoints));
    }

    /** {@link #SHOP} is an application that sleeps, with these replicas for now. */
    void routeSleeper(int... backendPorts) {
        List<Endpoint> endpoints = endpoints(backendPorts);
        apply(new ApplicationRoutes(
                "default",
                "shop",
                1,
                List.of(new ApplicationRoutes.PathClaim(
                        SHOP, "/", false, 80, Balancing.ROUND_ROBIN, endpoints, new Scaled("default/shop", true))),
                endpoints));
    }

    void awaitHeld(int requests) {
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(10))
                .until(() -> router.routes().demands().held() == requests);
    }

    static List<Endpoint> endpoints(int... ports) {
        List<Endpoint> endpoints = new ArrayList<>();
        for (int port : ports) {
            endpoints.add(new Endpoint("127.0.0.1", port, "replica-" + port));
        }
        return endpoints;
    }

    void apply(ApplicationRoutes... routes) {
        router.routes().apply(zone, List.of(routes), List.of());
    }

    /** Keys and values of the zone's {@link EdgeSettings}. */
    void edge(Map<String, String> settings) {
        zone = new ZoneSettings(
                ZONE.name(), ZONE.domain(), ZONE.httpsPort(), ZONE.httpPort(), "", "", "", EdgeSettings.from(settings));
        apply();
    }

    /** All paths of {@link #SHOP}, under these rules. */
    void rule(String rules, int... backendPorts) {
        serve(claim(SHOP, "/", Handling.of(Entrypoint.Protocol.HTTP, null, RulesJson.read(rules)), backendPorts));
    }

    static ApplicationRoutes.PathClaim claim(String host, String path, Handling handling, int... backendPorts) {
        return new ApplicationRoutes.PathClaim(
                host, path, false, 80, Balancing.ROUND_ROBIN, endpoints(backendPorts), null, handling);
    }

    /** All that the application {@code shop} has. */
    void serve(ApplicationRoutes.PathClaim... claims) {
        apply(new ApplicationRoutes(
                "default",
                "shop",
                1,
                List.of(claims),
                Stream.of(claims)
                        .flatMap(claim -> claim.endpoints().stream())
                        .distinct()
                        .toList()));
    }

    /** Since the last call, each as {@code client: why}. */
    Map<String, Long> refusals() {
        return router.refusals().take().entrySet().stream()
                .collect(Collectors.toMap(
                        each -> each.getKey().client() + ": " + each.getKey().why(), Map.Entry::getValue));
    }

    /** Plain HTTP from this address, as a balancer on loopback says it. */
    RawClient from(String address) {
        edge(Map.of("proxyFrom", "127.0.0.1"));
        RawClient client = RawClient.plain(plainPort());
        resources.add(client);
        return client.send("PROXY TCP%d %2$s %2$s 1 80\r\n".formatted(address.contains(":") ? 6 : 4, address));
    }

    /** The node of one replica of {@link #SHOP} is dead; the others stay. */
    void lose(int lostPort, int... alivePorts) {
        List<Endpoint> alive = endpoints(alivePorts);
        ApplicationRoutes left = new ApplicationRoutes(
                "default",
                "shop",
                1,
                List.of(new ApplicationRoutes.PathClaim(SHOP, "/", false, 80, Balancing.ROUND_ROBIN, alive)),
                alive);
        router.routes().apply(ZONE, List.of(left), List.of(), Set.copyOf(endpoints(lostPort)));
    }

    /** Lets time pass as the router sees it, one sweep a second. */
    void pass(int seconds) {
        for (int i = 0; i < seconds; i++) {
            router.sweep();
        }
        router.settle();
    }

    Backend backend(Backend.Script script) {
        Backend backend = Backend.start(script);
        resources.add(backend);
        return backend;
    }

    /** Accepts nothing until it is told to. */
    Backend backendThatIsDeaf(Backend.Script script) {
        Backend backend = Backend.deaf(script);
        resources.add(backend);
        return backend;
    }

    /** A counter or gauge of the admin listener. */
    long metric(String name) throws IOException {
        InetSocketAddress admin = router.adminAddress();
        String url = "http://%s:%d/metrics".formatted(admin.getHostString(), admin.getPort());
        String text;
        try (InputStream answer = java.net.URI.create(url).toURL().openStream()) {
            text = new String(answer.readAllBytes(), StandardCharsets.UTF_8);
        }
        return text.lines()
                .filter(line -> line.startsWith("statemesh_ingress_" + name + " "))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.indexOf(' ') + 1)))
                .sum();
    }

    RawClient connect() {
        return connect(SHOP);
    }

    /** A TLS connection of HTTP/1.1 that trusts only the test's CA. */
    RawClient connect(String serverName) {
        RawClient client = RawClient.tls(port(), serverName, sslContext());
        resources.add(client);
        return client;
    }

    SSLContext sslContext() {
        return sslContext(null);
    }

    /** Trusts the test's CA, and shows this identity. */
    SSLContext sslContext(@Nullable Identity own) {
        try {
            KeyStore keys = KeyStore.getInstance(KeyStore.getDefaultType());
            keys.load(null, null);
            if (own != null) {
                keys.setKeyEntry("own", own.key(), new char[0], own.chain().toArray(X509Certificate[]::new));
            }
            KeyManagerFactory factory = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            factory.init(keys, new char[0]);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(
                    factory.getKeyManagers(), new TrustManager[] {Tls.trust(List.of(authority.certificate()))}, null);
            return context;
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(e);
        }
    }

    HttpClient httpClient(HttpClient.Version version) {
        HttpClient client = HttpClient.newBuilder()
                .sslContext(sslContext())
                .version(version)
                .build();
        resources.add(client);
        return client;
    }

    java.net.URI uri(String path) {
        return java.net.URI.create("https://" + SHOP + ":" + port() + path);
    }

    @Override
    public void close() {
        for (AutoCloseable resource : resources.reversed()) {
            try {
                resource.close();
            } catch (Exception e) {
                throw new IllegalStateException(e);
            }
        }
        router.close();
    }
}
