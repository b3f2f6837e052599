// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.api.application.Entrypoint;
import net.statemesh.api.route.RulesJson;
import net.statemesh.ingress.limit.ClientRates;
import net.statemesh.ingress.route.Handling;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Who is refused for asking too much, or from the wrong place. */
@Timeout(60)
class RouterLimitsTest extends RoutedTest {
    private int replica() {
        return fixture.backend(Backend.echoing()).port();
    }

    private static List<Integer> statuses(RawClient client, int count) {
        return IntStream.range(0, count)
                .mapToObj(_ -> client.ask("GET", "/").status())
                .toList();
    }

    @Test
    void clientOverItsLimitIsToldWhenToComeBackAndOthersAreServed() {
        fixture.rule("{limits: {perMinute: 6, burst: 2}}", replica());
        RawClient eager = fixture.from("192.0.2.1");

        assertThat(statuses(eager, 3)).containsExactly(200, 200, 429);
        assertThat(eager.ask("GET", "/", "X-Forwarded-For: 192.0.2.9").header("retry-after"))
                .isEqualTo("10");
        assertThat(fixture.from("192.0.2.2").ask("GET", "/").body()).contains("X-Forwarded-For: 192.0.2.2");
        fixture.clock.advance(Duration.ofSeconds(10));
        assertThat(statuses(eager, 2)).containsExactly(200, 429);
        assertThat(fixture.refusals()).containsExactly(Map.entry("192.0.2.1: over limits.perMinute", 3L));
    }

    @Test
    void newReplicasGiveNobodyANewBurst() {
        fixture.rule("{limits: {perSecond: 1, burst: 1}}", replica());
        RawClient client = fixture.from("192.0.2.1");
        client.ask("GET", "/");

        fixture.rule("{limits: {perSecond: 1, burst: 1}, compress: true}", replica());
        assertThat(statuses(client, 1)).containsExactly(429);
    }

    @Test
    void ipv6ClientIsItsWholeNetwork() {
        fixture.rule("{limits: {perSecond: 1, burst: 1}}", replica());

        assertThat(Stream.of("2001:db8::1", "2001:db8::2", "2001:db8:0:1::1")
                        .map(address -> fixture.from(address).ask("GET", "/").status()))
                .containsExactly(200, 429, 200);
        assertThat(fixture.refusals()).containsOnlyKeys("2001:db8::/64: over limits.perSecond");
    }

    @Test
    void countingOnlyRefusesNobody() {
        fixture.rule("{limits: {totalPerSecond: 2, countOnly: true}}", replica());

        assertThat(statuses(fixture.from("192.0.2.1"), 5)).containsOnly(200);
        assertThat(fixture.refusals())
                .containsExactly(Map.entry("192.0.2.1: over limits.totalPerSecond (only counted)", 3L));
    }

    @Test
    void entrypointsCountTogetherOnlyWhereTheySaySo() {
        for (boolean shared : List.of(false, true)) {
            Handling limited = Handling.of(
                    Entrypoint.Protocol.HTTP,
                    null,
                    RulesJson.read("{limits: {perSecond: 1, burst: 1, shared: " + shared + "}}"));
            fixture.serve(
                    RouterFixture.claim(RouterFixture.SHOP, "/a", limited, replica()),
                    RouterFixture.claim(RouterFixture.SHOP, "/b", limited, replica()));
            RawClient client = fixture.from("192.0.2.1");

            assertThat(Stream.of("/a", "/b").map(path -> client.ask("GET", path).status()))
                    .containsExactly(200, shared ? 429 : 200);
        }
    }

    @Test
    void onlyListedAddressesAreLetIn() {
        fixture.rule("{allowFrom: ['192.0.2.0/24']}", replica());

        assertThat(fixture.from("192.0.2.200").ask("GET", "/").status()).isEqualTo(200);
        assertThat(fixture.from("198.51.100.1")
                        .ask("GET", "/", "X-Forwarded-For: 192.0.2.1")
                        .status())
                .isEqualTo(403);
    }

    @Test
    void routeThatHasSentTooMuchTakesNoMoreUntilItsDebtIsPaid() {
        fixture.rule(
                "{limits: {bytesPerSecond: 10000}}",
                fixture.backend(Backend.answering("x".repeat(2000))).port());
        RawClient client = fixture.from("192.0.2.1");

        assertThat(statuses(client, 5)).containsOnly(200);
        assertThat(fixture.refusals()).isEmpty();
        assertThat(statuses(client, 2)).containsOnly(200);
        assertThat(fixture.refusals()).containsOnlyKeys("192.0.2.1: over limits.bytesPerSecond");
    }

    @Test
    @Tag("slow")
    void addressThatConnectsWithoutEndIsCutOffAlone() throws IOException {
        fixture.route(replica());
        for (int i = 0; i < ClientRates.CONNECTIONS.burst(); i++) {
            try (RawClient client = fixture.from("192.0.2.1")) {
                client.ask("GET", "/");
            }
        }

        assertThat(fixture.from("192.0.2.1").get("/").isAtEnd()).isTrue();
        assertThat(fixture.from("192.0.2.2").ask("GET", "/").status()).isEqualTo(200);
    }

    @Test
    void proxyHeaderCountsFromBalancersAloneAndTheyMustSendIt() throws IOException {
        fixture.route(replica());
        try (RawClient stranger = RawClient.plain(fixture.plainPort())) {
            assertThat(stranger.send("PROXY TCP4 192.0.2.1 192.0.2.1 1 80\r\n")
                            .ask("GET", "/")
                            .status())
                    .isEqualTo(400);
        }
        fixture.edge(Map.of("proxyFrom", "127.0.0.0/8"));
        try (RawClient silent = RawClient.plain(fixture.plainPort())) {
            assertThat(silent.get("/").isAtEnd()).isTrue();
        }
    }
}
