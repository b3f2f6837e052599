// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.mesh;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import net.statemesh.api.price.Prices;
import net.statemesh.bench.Benchmark;
import net.statemesh.bench.Figures;
import net.statemesh.daemon.StatusPages;
import net.statemesh.directory.Capacity;
import net.statemesh.directory.Directory;
import net.statemesh.directory.GatewayEndpoint;
import net.statemesh.directory.ZoneEntry;
import net.statemesh.directory.ZoneReport;
import net.statemesh.directory.ZoneView;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.machine.SystemProgram;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.membership.WireGuardSecret;

/** Fetches and verifies the reports of 100 simulated zones on loopback, beside curl, which only fetches them. */
public final class DirectoryBenchmark implements Benchmark {
    private static final int ZONES = 100;
    private static final int ROUNDS = 5;

    @Override
    public String name() {
        return "directory";
    }

    @Override
    public void run(Figures out) throws Exception {
        try (Parts servers = new Parts()) {
            List<ZoneEntry> zones = new ArrayList<>();
            List<String> curl = new ArrayList<>(
                    List.of("curl", "--silent", "--fail", "--parallel", "--parallel-immediate", "--noproxy", "*"));
            for (int number = 0; number < ZONES; number++) {
                zones.add(simulate(number, servers));
                curl.add("http://"
                        + Objects.requireNonNull(zones.getLast().gateway()).authority() + ZoneReport.PATH);
            }
            double[] own = new double[ROUNDS];
            double[] peer = new double[ROUNDS];
            for (int round = 0; round < ROUNDS; round++) {
                peer[round] = millis(() -> SystemProgram.of(curl).run().succeeded());
                own[round] =
                        millis(() -> Directory.survey(zones, InstantSource.system(), Duration.ofMinutes(1)).stream()
                                .allMatch(ZoneView::isHealthy));
            }
            out.figure("directory-100-zones-first", own[0], "ms");
            out.figure("directory-100-zones", Figures.median(own), "ms");
            out.figure("curl-100-zones", Figures.median(peer), "ms");
        }
    }

    private static double millis(Callable<Boolean> work) throws Exception {
        long start = System.nanoTime();
        if (!work.call()) {
            throw new IOException("not every zone has delivered its report");
        }
        return (System.nanoTime() - start) / 1e6;
    }

    private static ZoneEntry simulate(int number, Parts servers) throws IOException {
        SigningKey key = SigningKey.generate();
        Capacity.Size node = new Capacity.Size(8_000, 32L << 30);
        ZoneReport report = new ZoneReport(
                "zone-" + number,
                "region-" + number / 10,
                Ipv4Range.of("10." + number + ".0.0/16"),
                Instant.now().getEpochSecond(),
                true,
                new Capacity(50, 50, node, node, Collections.nCopies(50, node)),
                Prices.DEFAULT.text(),
                List.of());
        StatusPages.Page page =
                new StatusPages.Page(200, "application/json", new String(report.signedBy(key), StandardCharsets.UTF_8));
        int port = servers.keep(StatusPages.start(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                        Map.of(ZoneReport.PATH, () -> page)))
                .address()
                .getPort();
        return new ZoneEntry(
                report.zone(),
                report.region(),
                true,
                List.of(report.range()),
                new GatewayEndpoint(
                        Ipv4Range.of("127.0.0.1"),
                        port,
                        key.zoneKey(),
                        WireGuardSecret.generate().publicKey()));
    }
}
