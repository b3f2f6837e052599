// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.ingress.limit.PeerGroup;
import net.statemesh.machine.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class RouterSharedLimitsTest extends RoutedTest {
    private final InetSocketAddress first = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.one());
    private final InetSocketAddress second = new InetSocketAddress(InetAddress.getLoopbackAddress(), FreePorts.one());

    private RouterFixture peer(boolean sameZone) throws IOException {
        Path own = Files.createDirectory(folder.resolve("peer"));
        for (String file : sameZone ? List.of("ca.crt", "ca.key") : List.<String>of()) {
            Files.copy(folder.resolve(file), own.resolve(file));
        }
        RouterFixture peer = new RouterFixture(own);
        int replica = fixture.backend(Backend.answering("hello")).port();
        List.of(fixture, peer).forEach(router -> router.rule("{limits: {perMinute: 3}}", replica));
        report(fixture, first, second);
        report(peer, second, first);
        return peer;
    }

    private static void report(RouterFixture router, InetSocketAddress own, InetSocketAddress other) {
        router.router().sharing().report(new PeerGroup(own, List.of(other)));
    }

    private static List<Integer> statuses(RouterFixture router, String client, int requests) {
        RawClient connection = router.from(client);
        return Stream.generate(() -> connection.ask("GET", "/").status())
                .limit(requests)
                .toList();
    }

    @Test
    void limitSpansBothRoutersAndHoldsWhenThePeerIsGone() throws IOException {
        try (RouterFixture peer = peer(true)) {
            assertThat(statuses(peer, "192.0.2.1", 2)).containsExactly(200, 200);
            report(peer, second, first);
            await().atMost(Duration.ofSeconds(40)).until(() -> fixture.metric("peer_reports_total") == 1);

            assertThat(statuses(fixture, "192.0.2.1", 2)).containsExactly(200, 429);
            assertThat(statuses(fixture, "192.0.2.2", 1)).containsExactly(200);
            assertThat(fixture.metric("peers")).isOne();
        }
        fixture.clock.advance(Duration.ofMinutes(1));
        report(fixture, first, second);

        assertThat(statuses(fixture, "192.0.2.1", 4)).containsExactly(200, 200, 200, 429);
        assertThat(fixture.metric("peers")).isZero();
    }

    @Test
    void routerOfAnotherZoneIsIgnored() throws IOException {
        try (RouterFixture stranger = peer(false)) {
            assertThat(statuses(stranger, "192.0.2.1", 3)).containsOnly(200);
            report(stranger, second, first);
            await().atMost(Duration.ofSeconds(40)).until(() -> fixture.metric("peer_reports_rejected_total") == 1);

            assertThat(statuses(fixture, "192.0.2.1", 3)).containsOnly(200);
        }
    }

    @Test
    void raisedLimitAppliesAtOnce() throws IOException {
        peer(true).close();
        assertThat(statuses(fixture, "192.0.2.1", 4)).endsWith(429);

        fixture.rule(
                "{limits: {perSecond: 100}}",
                fixture.backend(Backend.answering("hello")).port());

        assertThat(statuses(fixture, "192.0.2.1", 1)).containsExactly(200);
    }
}
