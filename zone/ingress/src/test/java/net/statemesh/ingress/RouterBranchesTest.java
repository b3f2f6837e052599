// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.route.RequestMatch;
import net.statemesh.api.route.RulesJson;
import net.statemesh.ingress.route.ApplicationRoutes;
import net.statemesh.ingress.route.Branching;
import net.statemesh.ingress.route.Handling;
import org.junit.jupiter.api.Test;

/** Paths that ask for more than a path, or share their requests, as routes of the Gateway API do. */
class RouterBranchesTest extends RoutedTest {
    private static Handling handling(RequestMatch match, String rules, boolean wholePath, Branching.Share... shares) {
        return new Handling(
                Entrypoint.Protocol.HTTP,
                null,
                rules.isEmpty() ? null : RulesJson.read(rules),
                List.of(),
                0,
                new Branching(match, List.of(shares), wholePath));
    }

    private ApplicationRoutes.PathClaim to(String name, String path, RequestMatch match) {
        return RouterFixture.claim(
                RouterFixture.SHOP,
                path,
                handling(match, "", false),
                fixture.backend(Backend.answering(name)).port());
    }

    @Test
    void longerPathWinsThenMethodThenHeadersThenQuery() {
        fixture.serve(
                to("any", "/", RequestMatch.ANY),
                to("query", "/", new RequestMatch(null, Map.of(), Map.of("v", "a b"))),
                to("header", "/", new RequestMatch(null, Map.of("X-Env", "canary"), Map.of())),
                to("method", "/", new RequestMatch("DELETE", Map.of(), Map.of())),
                to("longer", "/a", RequestMatch.ANY));
        fixture.restart(() -> {});
        RawClient client = fixture.connect();

        assertThat(client.ask("DELETE", "/a?v=a+b", "X-Env: canary").body()).isEqualTo("longer");
        assertThat(client.ask("DELETE", "/?v=a+b", "X-Env: canary").body()).isEqualTo("method");
        assertThat(client.ask("GET", "/?v=a+b", "x-ENV: canary").body()).isEqualTo("header");
        assertThat(client.ask("GET", "/?w=1&v=a%20b", "X-Env: Canary").body()).isEqualTo("query");
        assertThat(client.ask("GET", "/?v=other&v=a+b").body()).isEqualTo("any");
        assertThat(client.ask("GET", "/?v=%").body()).isEqualTo("any");
    }

    @Test
    void backendsGetTheirWeightsHoweverManyReplicasTheyHave() {
        Backend one = fixture.backend(Backend.answering("a"));
        Backend two = fixture.backend(Backend.answering("b"));
        Backend three = fixture.backend(Backend.answering("b"));
        Handling handling = handling(
                RequestMatch.ANY,
                "",
                false,
                new Branching.Share(70, RouterFixture.endpoints(one.port())),
                new Branching.Share(30, RouterFixture.endpoints(two.port(), three.port())),
                new Branching.Share(50, List.of()));
        fixture.serve(RouterFixture.claim(RouterFixture.SHOP, "/", handling, one.port(), two.port(), three.port()));
        fixture.restart(() -> {});
        RawClient client = fixture.connect();

        assertThat(IntStream.range(0, 100)
                        .mapToObj(_ -> client.ask("GET", "/").body())
                        .collect(Collectors.groupingBy(body -> body, Collectors.counting())))
                .isEqualTo(Map.of("a", 70L, "b", 30L));
    }

    @Test
    void wholePathIsReplacedAndTheQueryStays() {
        fixture.serve(RouterFixture.claim(
                RouterFixture.SHOP, "/old", handling(RequestMatch.ANY, "{redirect: {to: '/new'}}", true)));

        assertThat(fixture.connect().ask("GET", "/old/deep/er?a=1").header("location"))
                .isEqualTo("/new?a=1");
    }

    @Test
    void guardOfABranchHoldsForEverySpellingOfItsPath() {
        RequestMatch deleting = new RequestMatch("DELETE", Map.of(), Map.of());
        fixture.serve(
                to("open", "/", RequestMatch.ANY),
                RouterFixture.claim(
                        RouterFixture.SHOP, "/admin", handling(deleting, "{allowFrom: ['192.0.2.1']}", false)));

        assertThat(fixture.connect().ask("GET", "/x/../admin").body()).isEqualTo("open");
        assertThat(fixture.connect().ask("DELETE", "/x/../admin").head()).contains(" 400 ");
    }
}
