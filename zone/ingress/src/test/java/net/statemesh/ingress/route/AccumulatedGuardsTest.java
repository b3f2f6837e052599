// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.route;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.route.Refused;
import net.statemesh.api.route.RouteRules;
import net.statemesh.api.route.RulesJson;
import net.statemesh.identity.CertificateAuthority;
import net.statemesh.identity.PemFiles;
import org.junit.jupiter.api.Test;

/** Each kind of guard comes from the longest path that sets it, so that adding a guard removes no other. */
class AccumulatedGuardsTest {
    private static final String SHOP = "shop.example";
    private static final String STAFF = "staff.example";
    private static final String OFFICE = "allowFrom: ['192.0.2.1']";
    private static final String HOME = "allowFrom: ['192.0.2.9']";
    private static final String ANN = "basicAuth: ['ann:$2b$04$" + "a".repeat(53) + "']";
    private static final String BOB = ANN.replace("ann", "bob");

    private final List<ApplicationRoutes.PathClaim> claims = new ArrayList<>();

    @Test
    void passwordKeepsTheAddressListOfTheEnclosingPath() {
        route(SHOP, "/", OFFICE);
        route(SHOP, "/admin", ANN);

        assertThat(required(SHOP, "/admin/users")).isEqualTo("192.0.2.1 ann");
        assertThat(required(SHOP, "/")).isEqualTo("192.0.2.1");
    }

    @Test
    void eachKindComesFromTheLongestPathThatSetsIt() {
        route(SHOP, "/", OFFICE + ", " + BOB);
        route(SHOP, "/admin", ANN);
        route(SHOP, "/admin/remote", HOME);
        route(SHOP, "/admin/assets", "compress: true");

        assertThat(required(SHOP, "/admin/remote")).isEqualTo("192.0.2.9 ann");
        assertThat(required(SHOP, "/admin/assets/a.css")).isEqualTo("192.0.2.1 ann");
    }

    @Test
    void publicPathHasOnlyItsOwnGuards() {
        route(SHOP, "/", ANN);
        route(SHOP, "/assets", "public: true");
        route(SHOP, "/hooks", "public: true, " + HOME);

        assertThat(required(SHOP, "/assets/a.css")).isEmpty();
        assertThat(required(SHOP, "/hooks")).isEqualTo("192.0.2.9");
    }

    @Test
    void guardsOfOtherHostsAccumulateToo() {
        route(STAFF, "/", OFFICE);
        route(STAFF, "/admin", ANN);
        route(SHOP, "/", BOB);
        route("open.example", "/", "");

        assertThat(required("open.example", "/admin")).isEqualTo("192.0.2.1 ann");
        assertThat(required(SHOP, "/")).isEqualTo("192.0.2.1 bob");
        assertThat(required(SHOP, "/admin")).isEqualTo("192.0.2.1 ann");
        assertThat(required(SHOP, "/admin/../x")).isEqualTo("400");
    }

    @Test
    void siblingWithTheSameRulesIsNoWayAroundAnInheritedGuard() {
        route(SHOP, "/a", ANN);
        route(SHOP, "/b", ANN);
        route(STAFF, "/b", OFFICE);

        assertThat(required(SHOP, "/a/x")).isEqualTo("ann");
        assertThat(required(SHOP, "/b/x")).isEqualTo("192.0.2.1 ann");
        assertThat(required(SHOP, "/a/../b/x")).isEqualTo("400");
    }

    @Test
    void clientCertificateIsInheritedWithinItsHostAndClosesOthers() {
        CertificateAuthority authority = CertificateAuthority.create(
                "staff", List.of(), Duration.ofDays(1), Clock.systemUTC(), new SecureRandom());
        route(
                STAFF,
                "/",
                "clientAuthority: '"
                        + PemFiles.text(List.of(authority.certificate())).replace("\n", "\\n") + "'");
        route(STAFF, "/admin", ANN);
        route(SHOP, "/", BOB);

        assertThat(required(STAFF, "/admin")).isEqualTo("ann certificate");
        assertThat(required(SHOP, "/")).isEqualTo("closed");
    }

    @Test
    void refusedGuardClosesTheGuardedPathsBelowIt() {
        claim(SHOP, "/", Handling.refusing(Entrypoint.Protocol.HTTP, Refused.Extent.PATH, null));
        route(SHOP, "/admin", ANN);

        assertThat(required(SHOP, "/admin")).isEqualTo("closed");
    }

    @Test
    void addressListOfAConnectionDoesNotReplaceAPassword() {
        claim(SHOP, "/", Handling.of(Entrypoint.Protocol.TCP, null, RulesJson.read("{" + OFFICE + "}")));
        assertThat(host(SHOP).ofConnections().isRefused()).isFalse();

        route(STAFF, "/admin", ANN);
        assertThat(host(SHOP).ofConnections().isRefused()).isTrue();
    }

    private void route(String host, String path, String rules) {
        claim(host, path, Handling.of(Entrypoint.Protocol.HTTP, null, RulesJson.read("{" + rules + "}")));
    }

    private void claim(String host, String path, Handling handling) {
        claims.add(new ApplicationRoutes.PathClaim(
                host, path, false, 80, Balancing.ROUND_ROBIN, List.of(), null, handling));
    }

    private HostRoutes host(String name) {
        return new RouteLedger()
                .put(new ApplicationRoutes("team", "shop", 1, claims, List.of()))
                .table()
                .find(name);
    }

    /** The addresses, users and certificate that a request needs, or how the router rejects it. */
    private String required(String name, String path) {
        byte[] bytes = path.getBytes(StandardCharsets.UTF_8);
        HostRoutes host = host(name);
        PathRoute route = host.find(bytes, 0, bytes.length);
        if (route.isRefused()) {
            return "closed";
        }
        if (host.isAmbiguous(route, bytes, 0, bytes.length)) {
            return "400";
        }
        RouteRules rules = Objects.requireNonNullElse(route.handling().rules(), RouteRules.NONE);
        List<String> needed = new ArrayList<>(rules.allowFrom());
        rules.basicAuth().forEach(entry -> needed.add(entry.split(":", 2)[0]));
        Stream.ofNullable(rules.clientAuthority()).forEach(_ -> needed.add("certificate"));
        return String.join(" ", needed);
    }
}
