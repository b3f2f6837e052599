// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.Ingress;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import net.statemesh.api.Annotations;
import net.statemesh.api.ZoneSettings;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.domain.CustomDomain;
import net.statemesh.api.route.RouteRules;
import net.statemesh.api.route.RulesJson;
import net.statemesh.ingress.http1.RequestHead;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No spelling, alias or invalid configuration reaches a guarded resource without passing its guard. */
@Tag("property")
class GuardPropertyTest {
    private static final long SEED = Long.getLong("statemesh.seed", 20_261_227);
    private static final int ZONES = 400;
    private static final int REQUESTS = 100;
    private static final int BACKENDS = 12;

    private static final ZoneSettings ZONE = new ZoneSettings("z", "test", 443, 80, "");
    private static final String HOST = "shop-abcde.z.test";
    private static final String DOMAIN = "www.shop.example";
    private static final String STAFF = "staff.z.test";
    private static final String OTHER = "other.z.test";
    private static final String GUARD = "{allowFrom: ['192.0.2.1']}";
    private static final List<String> RESOURCES =
            List.of("/admin", "/Admin", "/büro", "/api/Staff", "/my files", "/a.b/c");
    private static final List<String> NOISE = List.of(
            "/",
            "/.",
            "/x/..",
            "/x/%2e%2E",
            "/x%2Fy/..",
            "/;v",
            "/;v%2Fw",
            "/x\\..",
            "/x/..;",
            "/x/%252e%252e",
            "/public/..");
    private static final List<String> ENDS = List.of(
            "", "", "/", "/users", ";v=1", ".", "%20", "%00x", "#x", "%23/x", "%2Fusers", "\\users", "/../x", "/x/..");
    private static final List<Map<String, String>> PROTECTIONS = List.of(
            Map.of(Annotations.RULES, GUARD),
            Map.of(Annotations.RULES, GUARD),
            Map.of(Annotations.RULES, GUARD),
            Map.of(Annotations.RULES, "{alowFrom: ['192.0.2.1']}"),
            Map.of(Annotations.RULES, "{basicAuth: ['ann:plain']}"),
            Map.of(Annotations.RULES, "{allowFrom: "),
            Map.of("statemesh.net/rule", GUARD),
            Map.of(Annotations.RULES, GUARD, Annotations.BRANCHES, "[{"),
            Map.of("nginx.ingress.kubernetes.io/auth-url", "https://sso.example"),
            Map.of("proxy.example/ip-allowlist", "192.0.2.1"));

    private final Random random = new Random(SEED);
    /** Services with different selectors and ports that lead to port 80 of the same pod. */
    private final Map<String, Service> services = Map.of(
            "web",
            Serialization.unmarshal(
                    "spec: {selector: {statemesh.net/application: shop}, ports: [{name: http, port: 80}]}",
                    Service.class),
            "named",
            Serialization.unmarshal(
                    "spec: {selector: {statemesh.net/application: shop}, ports: [{name: http, port: 8000, targetPort: web}]}",
                    Service.class),
            "twin",
            Serialization.unmarshal(
                    "spec: {selector: {app: web}, ports: [{name: http, port: 8000, targetPort: 80}]}", Service.class));

    private final Pod pod = Serialization.unmarshal("""
            metadata: {name: web, labels: {app: web, statemesh.net/application: shop}}
            spec: {}
            status: {podIP: 10.0.0.1, conditions: [{type: Ready, status: 'True'}]}
            """, Pod.class);
    private Application shop;
    private List<Pod> pods = List.of(pod);
    private final CustomDomain domain = Serialization.unmarshal(
            "metadata: {name: %s, namespace: team}\nstatus: {provenFor: %s}".formatted(DOMAIN, HOST),
            CustomDomain.class);

    @Test
    @Tag("slow")
    void guardedResourceIsNeverServedThroughAnOpenRoute() {
        int attempts = 0;
        for (int zone = 0; zone < ZONES; zone++) {
            String resource = any(RESOURCES);
            boolean exact = random.nextInt(4) == 0;
            List<ApplicationRoutes> objects = objects(resource, exact);
            RouteLedger ledger = new RouteLedger();
            Collections.shuffle(objects, random);
            objects.forEach(ledger::put);
            List<BackendModel> backends = Stream.generate(() -> BackendModel.random(random))
                    .limit(BACKENDS)
                    .toList();
            for (int request = 0; request < REQUESTS; request++) {
                String host = any(List.of(HOST, DOMAIN, "WWW.Shop.Example.:443", HOST + ".", OTHER, STAFF));
                String path = spelling(resource);
                String alias = any(List.of("", "", "/mirror"));
                String seen = seenWithoutGuard(ledger.table(), host, alias + path);
                attempts += backends.stream().anyMatch(each -> each.serves(path, resource, exact)) ? 1 : 0;
                assertThat(seen != null && backends.stream().anyMatch(each -> each.serves(seen, resource, exact)))
                        .as("seed %d: %s%s%s reaches %s in %s", SEED, host, alias, path, resource, objects)
                        .isFalse();
            }
        }
        assertThat(attempts).as("spellings that a backend would have served").isGreaterThan(ZONES * REQUESTS / 5);
    }

    @Test
    void otherPathsStayOpen() {
        RouteLedger ledger = new RouteLedger();
        ApplicationRoutes application = application(List.of(Entrypoint.toPort(80)));
        ledger.put(application);
        ledger.put(DomainRoutes.of(domain, application, ZONE).orElseThrow());
        ledger.put(ingress("guard", Map.of(Annotations.RULES, GUARD), "/admin", "Prefix"));
        ledger.put(ingress("assets", rules("{public: true}"), "/admin/assets", "Prefix"));

        assertThat(List.of(
                        "/",
                        "/administrator",
                        "/Shop/admin",
                        "/a%2Fb//c",
                        "/x/../y",
                        "/s;id=1/admin",
                        "/admin/assets/A%20b"))
                .allMatch(path -> path.equals(seenWithoutGuard(ledger.table(), DOMAIN, path)));
        assertThat(List.of("/admin", "/admin.html", "/admin/assets/../users"))
                .allMatch(path -> seenWithoutGuard(ledger.table(), DOMAIN, path) == null);
        ledger.remove("team/ingress/guard");
        assertThat(seenWithoutGuard(ledger.table(), DOMAIN, "/admin")).isEqualTo("/admin");
    }

    @Test
    void otherHostsInheritOnlyTheGuardedPathAndOnlyWhileItIsGuarded() {
        RouteLedger ledger = new RouteLedger();
        ApplicationRoutes application = application(List.of(Entrypoint.toPort(80)));
        ledger.put(application);
        ledger.put(DomainRoutes.of(domain, application, ZONE).orElseThrow());
        ledger.put(ingress(
                STAFF, "web", "guard", rules("{allowFrom: ['192.0.2.1'], rewritePath: '/admin'}"), "/", "Prefix"));

        for (String host : List.of(HOST, DOMAIN)) {
            assertThat(route(ledger, host, "/admin/users").handling().rules().allowFrom())
                    .containsExactly("192.0.2.1");
            assertThat(List.of("/", "/administrator", "/a%2Fb//c"))
                    .allMatch(path -> path.equals(seenWithoutGuard(ledger.table(), host, path)));
        }
        ledger.remove("team/ingress/guard");
        assertThat(seenWithoutGuard(ledger.table(), DOMAIN, "/admin")).isEqualTo("/admin");
    }

    @Test
    void publicRouteOwnGuardOfTheSameKindAndOtherPortInheritNothing() {
        RouteLedger ledger = new RouteLedger();
        ledger.put(application(List.of(
                Entrypoint.toPort(80).withRules(RulesJson.read(GUARD)),
                new Entrypoint(null, "/api", Entrypoint.PathType.PREFIX, 81))));
        ledger.put(ingress(OTHER, "web", "open", rules("{public: true}"), "/", "Prefix"));
        ledger.put(ingress(STAFF, "web", "own", rules("{allowFrom: ['192.0.2.9']}"), "/", "Prefix"));

        assertThat(seenWithoutGuard(ledger.table(), OTHER, "/x")).isEqualTo("/x");
        assertThat(seenWithoutGuard(ledger.table(), HOST, "/api")).isEqualTo("/api");
        assertThat(route(ledger, STAFF, "/").handling().rules().allowFrom()).containsExactly("192.0.2.9");
    }

    @Test
    void guardIsInheritedWhileTheApplicationHasNoReplicas() {
        pods = List.of();
        RouteLedger ledger = new RouteLedger();
        ledger.put(ingress(OTHER, "web", "open", Map.of(), "/", "Prefix"));
        ledger.put(application(List.of(Entrypoint.toPort(80).withRules(RulesJson.read(GUARD)))));
        ledger.put(ingress(STAFF, "named", "by-name", Map.of(), "/", "Prefix"));

        assertThat(seenWithoutGuard(ledger.table(), STAFF, "/")).isNull();
        assertThat(seenWithoutGuard(ledger.table(), OTHER, "/")).isNull();
    }

    @Test
    void replicaChangeOfAGuardedRouteRebuildsNoOtherHost() {
        RouteLedger ledger = new RouteLedger();
        List<Entrypoint> guarded = List.of(Entrypoint.toPort(80).withRules(RulesJson.read(GUARD)));
        ledger.put(application(guarded));
        ledger.put(ingress(OTHER, "web", "open", Map.of(), "/", "Prefix"));
        HostRoutes before = ledger.table().find(OTHER);
        pods = List.of();

        assertThat(ledger.put(application(guarded)).table().find(OTHER)).isSameAs(before);
    }

    @Test
    void clientCertificateClosesThePathOnOtherHosts() {
        RouteLedger ledger = new RouteLedger();
        ledger.put(application(List.of(Entrypoint.toPort(80))));
        ApplicationRoutes staff = ingress(STAFF, "web", "guard", Map.of(), "/admin", "Prefix");
        Handling certificate =
                new Handling(Entrypoint.Protocol.HTTP, null, RulesJson.read("{clientAuthority: 'ca'}"), List.of(), 0);
        BackendIndex index = new BackendIndex();
        index.replace(
                null,
                new ApplicationRoutes(
                        "team",
                        staff.application(),
                        0,
                        List.of(staff.paths().getFirst().with(certificate)),
                        List.of()));
        HostRoutes host =
                HostRoutes.assemble(HOST, HostPaths.of(HOST, _ -> ledger.applications()), null, new Demands(), index);

        PathRoute admin = host.find("/admin".getBytes(StandardCharsets.UTF_8), 0, 6);
        assertThat(admin.isRefused()).isTrue();
        assertThat(host.isClosedByCertificate(admin)).isTrue();
        assertThat(host.asksForCertificates()).isFalse();
    }

    @Test
    void tcpEntrypointInheritsAnAddressListAndIsClosedByAnyOtherGuard() {
        RouteLedger ledger = new RouteLedger();
        ledger.put(application(List.of(
                new Entrypoint(null, "/", Entrypoint.PathType.PREFIX, 80, Entrypoint.Protocol.TCP, null, null))));

        ledger.put(ingress(STAFF, "web", "guard", rules(GUARD), "/admin", "Prefix"));
        assertThat(ledger.table().find(HOST).ofConnections().handling().rules().allowFrom())
                .containsExactly("192.0.2.1");
        ledger.put(ingress(
                STAFF,
                "web",
                "guard",
                rules("{basicAuth: ['ann:$2b$04$" + "a".repeat(53) + "']}"),
                "/admin",
                "Prefix"));
        assertThat(ledger.table().find(HOST).ofConnections().endpoints()).isEmpty();
    }

    private static Map<String, String> rules(String json) {
        return Map.of(Annotations.RULES, json);
    }

    private static PathRoute route(RouteLedger ledger, String host, String path) {
        return ledger.table().find(host).find(path.getBytes(StandardCharsets.UTF_8), 0, path.length());
    }

    /** An open application with a domain, one protection of the resource, and other routes to the same backend. */
    private List<ApplicationRoutes> objects(String resource, boolean exact) {
        List<ApplicationRoutes> objects = new ArrayList<>();
        List<Entrypoint> entrypoints = new ArrayList<>(List.of(Entrypoint.toPort(80)));
        String written = exact ? resource : resource + any(List.of("", "", "/", "/*", "*", "(/|$)(.*)"));
        boolean isLiteral = exact || !written.matches(".*[*)]") || written.endsWith("/*");
        if (random.nextInt(3) == 0) {
            entrypoints.add(
                    new Entrypoint(null, written, exact ? Entrypoint.PathType.EXACT : Entrypoint.PathType.PREFIX, 80)
                            .withRules(RulesJson.read(any(List.of(GUARD, GUARD, "{allowFrom: ['office']}")))));
        } else {
            objects.add(ingress(
                    any(List.of(HOST, STAFF)),
                    any(List.of("web", "twin")),
                    "guard",
                    any(PROTECTIONS),
                    written,
                    exact ? "Exact" : any(List.of("Prefix", "ImplementationSpecific"))));
        }
        if (random.nextBoolean()) {
            objects.add(ingress("a-rival", Map.of(), resource, exact ? "Exact" : "Prefix"));
        }
        if (!isLiteral) {
            objects.add(ingress("below", Map.of(), resource + "/users", "Prefix"));
        }
        objects.add(ingress("public", Map.of(), "/public", "Prefix"));
        objects.add(ingress("mirror", Map.of(Annotations.RULES, "{rewritePath: '/'}"), "/mirror", "Prefix"));
        for (String host : List.of(OTHER, STAFF)) {
            String service = any(List.of("web", "twin"));
            objects.add(ingress(host, service, "root-" + host, Map.of(), "/", "Prefix"));
            objects.add(ingress(host, service, "public-" + host, Map.of(), "/public", "Prefix"));
            objects.add(ingress(
                    host,
                    service,
                    "mirror-" + host,
                    Map.of(Annotations.RULES, "{rewritePath: '/'}"),
                    "/mirror",
                    "Prefix"));
        }
        objects.add(ingress(OTHER, "web", "inside", Map.of(), resource + "/users", "Prefix"));
        ApplicationRoutes application = application(entrypoints);
        objects.add(application);
        objects.add(DomainRoutes.of(domain, application, ZONE).orElseThrow());
        return objects;
    }

    private ApplicationRoutes application(List<Entrypoint> entrypoints) {
        shop = Serialization.unmarshal(
                "metadata: {name: shop, namespace: team}\nstatus: {id: abcde, hosts: [%s]}".formatted(HOST),
                Application.class);
        shop.setSpec(ApplicationSpec.of().entrypoints(entrypoints).build());
        return ApplicationRoutes.of(shop, pods, ZONE);
    }

    private ApplicationRoutes ingress(String name, Map<String, String> annotations, String path, String type) {
        return ingress(HOST, "web", name, annotations, path, type);
    }

    private ApplicationRoutes ingress(
            String host, String service, String name, Map<String, String> annotations, String path, String type) {
        Ingress ingress = Serialization.unmarshal("""
                metadata: {name: %s, namespace: team, uid: u}
                spec: {rules: [{host: %s, http: {paths: [{path: '%s', pathType: %s, backend: {service: {name: %s, port: {name: http}}}}]}}]}
                status: {loadBalancer: {ingress: [{hostname: %2$s}]}}
                """.formatted(name, host, path, type, service), Ingress.class);
        ingress.getMetadata().setAnnotations(annotations);
        return new IngressRoutes(services::get, _ -> shop, pods).of(ingress, IngressRoutes.granted(ingress, ZONE));
    }

    /** One character for each byte. */
    private String spelling(String resource) {
        StringBuilder path = new StringBuilder();
        String letters = Normalizer.normalize(
                random.nextInt(4) == 0 ? resource.toUpperCase(Locale.ROOT) : resource,
                any(List.of(Normalizer.Form.NFC, Normalizer.Form.NFD)));
        for (byte each : letters.getBytes(StandardCharsets.UTF_8)) {
            if (each == '/' && random.nextInt(3) == 0) {
                path.append(any(NOISE));
            }
            if (!path.isEmpty() && (each == ' ' || random.nextInt(each < 0 ? 2 : 12) == 0)) {
                path.append(any(List.of("%%%02x", "%%%02X", "%%25%02x")).formatted(each));
            } else {
                path.append((char) (each & 0xff));
            }
        }
        return path + any(ENDS);
    }

    /** The path that the backend gets for an anonymous client, or null if the router stops the request. */
    private static String seenWithoutGuard(RouteTable table, String host, String path) {
        byte[] bytes =
                "GET %s HTTP/1.1\r\nHost: %s\r\n\r\n".formatted(path, host).getBytes(StandardCharsets.ISO_8859_1);
        RequestHead head = new RequestHead(4);
        assertThat(head.parse(bytes, 0, bytes.length)).as(path).isPositive();
        HostRoutes routes = table.find(bytes, head.hostStart(), head.hostEnd());
        PathRoute route = routes.find(head);
        RouteRules rules = route.handling().rules();
        if (route.isRefused()
                || routes.isAmbiguous(route, head)
                || (rules != null && !rules.allowFrom().isEmpty())) {
            return null;
        }
        return !route.rewrites()
                ? head.target(0)
                : "/" + head.target(route.pathLength()).replaceFirst("^[/\\\\]+", "");
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
