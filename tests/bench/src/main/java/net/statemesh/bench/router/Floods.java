// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.router;

import java.io.IOException;
import java.net.NetworkInterface;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.bench.Figures;

/**
 * What a flood at one application does to its neighbour, who asks once a millisecond. The flood is made with processor time that nobody
 * else wants, as if on other machines.
 */
record Floods(ZoneApi zone, ProxyProcess router, Site site) {
    private static final Pattern SENT = Pattern.compile("(\\d+) packets transmitted");
    private static final int VICTIM = 1;
    private static final int NEIGHBOUR = 2;
    private static final int REQUESTS = 4000;
    private static final int SECONDS = 12;
    /** For the flood to be at its height, and for the router's code against it to be compiled. */
    private static final int LEAD_SECONDS = 4;

    private static final double NANOS_PER_MILLI = 1e6;
    private static final double BYTES_PER_MEBIBYTE = 1 << 20;

    void measure(Figures out) throws IOException, InterruptedException {
        // SYNs name senders all over the world, and the answers must have no way there
        for (NetworkInterface each : NetworkInterface.networkInterfaces().toList()) {
            if (!each.isLoopback()) {
                throw new IOException("floods need a network of their own: unshare --net, with 'ip link set lo up'");
            }
        }
        Command.run(List.of("ip", "route", "replace", "local", Flooder.SENDERS + "0/24", "dev", "lo"));
        zone.reconnectIfClosed();
        try (Probe neighbour = new Probe(router.plainPort())) {
            for (int warmUp = 0; warmUp < 2; warmUp++) {
                var _ = p99Millis(neighbour);
            }
            String syn = "timeout -s INT %d hping3 -q -S --flood --rand-source -p %d 127.0.0.1"
                    .formatted(SECONDS, router.tlsPort());
            one("syn", List.of(syn.split(" ")), neighbour, out);
            one("handshakes", flooder("handshakes", router.tlsPort()), neighbour, out);
            one("resets", flooder("resets", router.tlsPort()), neighbour, out);
            one("slow-headers", flooder("slow-headers", router.plainPort()), neighbour, out);
            one("requests", flooder("requests", router.plainPort()), neighbour, out);
            zone.reconnectIfClosed();
            ZoneApi.require(zone.change(site, VICTIM, SiteObjects.limited(site)));
            one("limited-requests", flooder("requests", router.plainPort()), neighbour, out);
            ZoneApi.require(zone.moveOtherPath(site, VICTIM, Site.OTHER_PATH));
        }
    }

    private List<String> flooder(String kind, int port) {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Flooder.class.getName(),
                kind,
                Integer.toString(port),
                site.host(VICTIM),
                Integer.toString(SECONDS));
    }

    private void one(String kind, List<String> command, Probe neighbour, Figures out)
            throws IOException, InterruptedException {
        double calm = p99Millis(neighbour);
        Process flood = new ProcessBuilder(Stream.concat(Stream.of("chrt", "--idle", "0"), command.stream())
                        .toList())
                .redirectErrorStream(true)
                .start();
        try {
            TimeUnit.SECONDS.sleep(LEAD_SECONDS);
            double flooded = p99Millis(neighbour);
            String name = "router-flood-" + kind;
            out.figure(name + "-resident", router.residentBytes() / BYTES_PER_MEBIBYTE, "MiB");
            String said = new String(flood.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            out.figure(name, Double.parseDouble(Command.find(SENT, said).group(1)) / SECONDS, "sent/s");
            out.figure(name + "-neighbour-p99-before", calm, "ms");
            out.figure(name + "-neighbour-p99", flooded, "ms");
            out.ratio(name + "-neighbour-p99-to-before", flooded / calm);
        } finally {
            flood.destroyForcibly();
        }
    }

    private double p99Millis(Probe neighbour) throws IOException {
        long[] nanos = new long[REQUESTS];
        for (int i = 0; i < REQUESTS; i++) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
            long start = System.nanoTime();
            nanos[i] = neighbour.awaitRouted(site.host(NEIGHBOUR), Site.PATH) - start;
        }
        Arrays.sort(nanos);
        return nanos[REQUESTS * 99 / 100] / NANOS_PER_MILLI;
    }
}
