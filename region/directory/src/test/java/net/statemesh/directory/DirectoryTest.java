// SPDX-License-Identifier: Apache-2.0
package net.statemesh.directory;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import net.statemesh.directory.Capacity.Size;
import net.statemesh.directory.ZoneView.Status;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.membership.WireGuardSecret;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DirectoryTest {
    private static final SigningKey KEY = SigningKey.generate();
    private static final Instant NOW = Instant.ofEpochSecond(1_000);
    private static final Ipv4Range RANGE = Ipv4Range.of("10.128.0.0/14");

    @Test
    void aFailoverPairIsOneThatBothZonesReport() {
        ZonePairs pairs = new ZonePairs(
                List.of(withPeers("a", "a", "b"), withPeers("b", "c"), withPeers("c", "b", "d"), withPeers("d", "c")));
        List<String> ranked = List.of("a", "b", "c", "d");

        assertThat(pairs.first(ranked, List.of())).contains(List.of("b", "c"));
        assertThat(pairs.first(ranked, List.of("d"))).contains(List.of("c", "d"));
        assertThat(pairs.first(ranked, List.of("a"))).isEmpty();
    }

    @Test
    void aZoneIsLiveOnlyWhileItReports() throws IOException {
        AtomicReference<byte[]> body =
                new AtomicReference<>(report("a", "", 1_000).signedBy(KEY));
        HttpServer server = serve(body::get);
        GatewayEndpoint gateway = gatewayAt(server.getAddress().getPort());
        ZoneEntry live = new ZoneEntry(
                "a",
                "europe",
                true,
                List.of(RANGE),
                GatewayEndpoint.parse(gateway.toString()).orElseThrow());
        try {
            assertThat(survey(live, new ZoneEntry("a", "europe", false, List.of(RANGE), gateway), entry("b")))
                    .containsExactly(Status.LIVE, Status.PLANNED, Status.OFFLINE);
            body.set(new byte[ZoneReport.MAX_BYTES + 1]);
            assertThat(survey(live)).containsExactly(Status.OFFLINE);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void aZoneIsFoundAtAStandbyThatTheRegistryOrAPeerNames() throws IOException {
        List<Ipv4Range> standby = List.of(Ipv4Range.of("127.0.0.1"));
        HttpServer a = serve(() -> report("a", "").signedBy(KEY));
        HttpServer b = serve(() -> new ZoneReport(
                        "b",
                        "europe",
                        RANGE,
                        NOW.getEpochSecond(),
                        true,
                        report("b", "").capacity(),
                        "",
                        List.of("a"),
                        Map.of("a", standby))
                .signedBy(KEY));
        GatewayEndpoint lost = gatewayAt(a.getAddress().getPort()).at(Ipv4Range.of("127.0.0.2"));
        ZoneEntry outdated = new ZoneEntry("a", "europe", true, List.of(RANGE), lost);
        try {
            assertThat(survey(outdated)).containsExactly(Status.OFFLINE);
            assertThat(survey(new ZoneEntry("a", "europe", true, List.of(RANGE), lost, standby)))
                    .containsExactly(Status.LIVE);
            assertThat(survey(
                            outdated,
                            new ZoneEntry(
                                    "b",
                                    "europe",
                                    true,
                                    List.of(RANGE),
                                    gatewayAt(b.getAddress().getPort()))))
                    .containsExactly(Status.LIVE, Status.LIVE);
        } finally {
            a.stop(0);
            b.stop(0);
        }
    }

    @Test
    void aSilentZoneDoesNotHoldUpTheList() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            GatewayEndpoint gateway = gatewayAt(silent.getLocalPort());

            assertThat(Directory.survey(
                            List.of(new ZoneEntry("a", "europe", true, List.of(RANGE), gateway)),
                            () -> NOW,
                            Duration.ofMillis(100)))
                    .extracting(ZoneView::status)
                    .containsExactly(Status.OFFLINE);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "b,europe,10.128.0.0/14,1000,REFUSED,as zone b",
        "a,india,10.128.0.0/14,1000,REFUSED,of region india",
        "a,europe,10.132.0.0/14,1000,REFUSED,the range 10.132.0.0/14",
        "a,europe,10.128.0.0/14,939,OFFLINE,clock",
        "a,europe,10.128.0.0/14,1061,OFFLINE,clock"
    })
    void aReportMustAgreeWithTheRegistryAndTheClock(
            String zone, String region, String range, long time, Status status, String problem) {
        ZoneView view = verify(
                "a",
                new ZoneReport(
                                zone,
                                region,
                                Ipv4Range.of(range),
                                time,
                                true,
                                report("a", "").capacity(),
                                "",
                                List.of())
                        .signedBy(KEY));

        assertThat(view.status()).isEqualTo(status);
        assertThat(view.problem()).contains(problem);
        assertThat(view.report()).isEmpty();
    }

    @Test
    void anotherKeysSignatureIsRefused() {
        assertThat(verify("a", report("a", "").signedBy(SigningKey.generate())).problem())
                .contains("not signed with the registered key");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "{}", "<html>", "{\"report\": \"{}\", \"signature\": \"!\"}"})
    void aMalformedResponseIsRefused(String response) {
        assertThat(verify("a", response.getBytes(StandardCharsets.UTF_8)).status())
                .isEqualTo(Status.REFUSED);
    }

    @Test
    void theCheapestZoneInWhichTheReplicasFitComesFirst() {
        List<ZoneView> zones = Stream.of(
                        report("dear", "cpu=0.02", 64_000),
                        report("cheap", "cpu=0.01", 2_000),
                        report("larger", "cpu=0.01", 4_000),
                        report("fragmented", "cpu=0.001", 900, 900, 1_900),
                        report("unknown", "", 8_000))
                .map(report -> verify(report.zone(), report.signedBy(KEY)))
                .toList();

        List<ZoneRanking.Candidate> ranking =
                ZoneRanking.rank(zones, new Size(1_000, 1), 2, Map.of("unknown", "no login"));

        assertThat(ranking)
                .filteredOn(ZoneRanking.Candidate::eligible)
                .extracting(ZoneRanking.Candidate::zone)
                .containsExactly("larger", "cheap", "dear");
        assertThat(ranking)
                .extracting(ZoneRanking.Candidate::reason)
                .contains(
                        "it costs at most $0.02 per hour, and 4 such replicas fit",
                        "only 1 of 2 replicas fit",
                        "no login");
        assertThat(ZoneRanking.rank(zones, new Size(1_000, 1), new Size(2_000, 1), 2, Map.of()))
                .extracting(ZoneRanking.Candidate::reason)
                .contains("it costs at most $0.04 per hour, and 4 such replicas fit");
    }

    private static Stream<Status> survey(ZoneEntry... zones) {
        return Directory.survey(List.of(zones), () -> NOW, Duration.ofMinutes(2)).stream()
                .map(ZoneView::status);
    }

    private static ZoneView verify(String zone, byte[] response) {
        return ZoneReport.verify(entry(zone), KEY.zoneKey(), response, NOW);
    }

    private static ZoneEntry entry(String zone) {
        return new ZoneEntry(zone, "europe", true, List.of(RANGE), null);
    }

    private static ZoneReport report(String zone, String prices, long... freeCpuMillis) {
        List<Size> free = LongStream.of(freeCpuMillis)
                .mapToObj(millis -> new Size(millis, 1L << 30))
                .toList();
        return new ZoneReport(
                zone,
                "europe",
                RANGE,
                NOW.getEpochSecond(),
                true,
                new Capacity(free.size(), free.size(), Size.ZERO, Size.ZERO, free),
                prices,
                List.of());
    }

    private static ZoneView withPeers(String zone, String... peers) {
        return verify(
                zone,
                new ZoneReport(
                                zone,
                                "europe",
                                RANGE,
                                NOW.getEpochSecond(),
                                true,
                                report(zone, "").capacity(),
                                "",
                                List.of(peers))
                        .signedBy(KEY));
    }

    private static HttpServer serve(Supplier<byte[]> body) throws IOException {
        HttpServer server = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, ZoneReport.PATH, exchange -> {
                    try (exchange) {
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody().write(body.get());
                    }
                });
        server.start();
        return server;
    }

    private static GatewayEndpoint gatewayAt(int port) {
        return new GatewayEndpoint(
                Ipv4Range.of("127.0.0.1"),
                port,
                KEY.zoneKey(),
                WireGuardSecret.generate().publicKey());
    }
}
