// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import net.statemesh.api.node.OperatorSettings;
import net.statemesh.api.node.SettingsFile;
import net.statemesh.datapath.traffic.NetworkNamespace;
import net.statemesh.identity.Identity;
import net.statemesh.machine.Json;
import net.statemesh.machine.Tls;
import net.statemesh.node.host.TrafficLimits;
import net.statemesh.node.trace.ConnectionLog;
import net.statemesh.node.trace.TraceQuery;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A pod uses all that it can get, beside a neighbour on a real network service. */
@Tag("acceptance")
class NoisyPodTest extends NodeFixture {
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int DATAGRAM_BYTES = 1000;
    private TestPod neighbour;

    @Override
    int connectionsPerSecond() {
        return 10_000;
    }

    @BeforeAll
    void startNeighbour() throws Exception {
        neighbour = pod("neighbour");
        Machines.run(machines.node, "echo 3600 >/proc/sys/net/netfilter/nf_conntrack_udp_timeout");
    }

    @Test
    void aPodHoldsABoundedShareOfTheConntrackTableAndOnlyWhileItExists() throws Exception {
        TestPod hog = pod("hog");
        scan(hog, Machines.INTERNET, 9000);
        assertThat(tracked(hog)).isBetween(8000, 8200);

        int before = tracked(hog);
        hog.network().in(() -> {
            for (int port = 20_000; port < 21_500; port++) {
                try (DatagramSocket socket = new DatagramSocket(port)) {
                    socket.send(datagram(Machines.NODE, 53, 1));
                    socket.send(datagram("10.56.0.99", 1, 1));
                }
            }
            return true;
        });
        assertThat(tracked(hog) - before).isBetween(1000, 1030);
        assertThat(hog.connects(Machines.NODE, 53)).isTrue();
        assertThat(neighbour.connects(Machines.INTERNET, Machines.PORT)).isTrue();

        Machines.ip(hog.network(), "link delete eth0");
        soon().until(() -> tracked(hog) <= 1030);
    }

    @Test
    void aFloodOfFlowsLeavesTheNeighboursIdleConnectionIntact() throws Exception {
        TestPod scanner = pod("scanner");
        assertConnectionSurvives(neighbour, 1, () -> {
            for (int i = 0; i < 3; i++) {
                scan(scanner, Machines.REMOTE_POD, 50_000);
                scan(scanner, "10.56.0.99", 50_000);
            }
        });
    }

    @Test
    void aPodMayHaveMoreConnectionsThanItsShare() throws Exception {
        TestPod busy = pod("busy");
        assertConnectionSurvives(busy, 2, () -> scan(busy, Machines.REMOTE_POD, 20_000));
    }

    @Test
    void onlyTheAdministratorCanTraceAConnection() throws Exception {
        assertThat(pod("reported").connects(Machines.INTERNET, 587)).isTrue();
        String query = Json.text(
                new TraceQuery(Machines.HOST_ON_LAN, 0, Machines.INTERNET, 587, System.currentTimeMillis(), 60));
        String request = "POST /trace HTTP/1.0\r\nContent-Length: " + query.length() + "\r\n\r\n" + query;

        assertThat(trace(machines.mesh, "admin", request)).contains("\"project\":\"default\"");
        assertThat(trace(machines.mesh, "node", request)).contains(" 403 ");
        assertThat(trace(machines.node, "admin", request)).contains(" 403 ");
        assertThat(Sockets.connects(machines.mesh, Machines.OTHER_NODE, Machines.NODE, ConnectionLog.PORT))
                .isFalse();
        assertThat(neighbour.connects(Machines.NODE, ConnectionLog.PORT)).isFalse();
    }

    private String trace(NetworkNamespace from, String user, String request) {
        Identity client = Identity.load(folder.resolve(user + ".crt"), folder.resolve(user + ".key"));
        SSLContext tls = Tls.context("TLSv1.3", Tls.keys(client.key(), client.chain()), Tls.unverifiedTrust(_ -> {}));
        return from.in(() -> {
            try (Socket socket = tls.getSocketFactory().createSocket(Machines.NODE, ConnectionLog.PORT)) {
                socket.setSoTimeout(TIMEOUT_MILLIS);
                socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
                return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            }
        });
    }

    @Test
    void theBandwidthHoldsForAllPodsTogetherInBothDirections(@TempDir Path state) throws Exception {
        TestPod first = pod("first");
        TestPod second = pod("second");
        long start = System.nanoTime();
        long before = received(machines.outside);
        enforce(state, Map.of("bandwidth", "8M"), Instant.EPOCH);
        send(first.network(), Machines.INTERNET, 10_000);
        assertThat(neighbour.connects(Machines.INTERNET, Machines.PORT)).isTrue();
        send(second.network(), Machines.INTERNET, 10_000);
        assertThat(received(machines.outside) - before).isBetween(900_000L, allowance(start));

        start = System.nanoTime();
        send(machines.mesh, first.address(), 10_000);
        assertThat(received(first.network())).isBetween(800_000L, allowance(start));
    }

    @Test
    void podsAreToldToMoveAndThenCutOffUntilTheNextMonth(@TempDir Path state) {
        Map<String, String> limit = Map.of("monthly-traffic", "10M");
        Path marker = state.resolve(OperatorSettings.TRAFFIC_EXHAUSTED);
        Instant now = Instant.parse("2030-03-31T10:00:00Z");
        enforce(state, limit, now);
        assertThat(marker).doesNotExist();

        send(neighbour.network(), Machines.INTERNET, 9000);
        enforce(state, limit, now);
        assertThat(marker).exists();
        send(neighbour.network(), Machines.INTERNET, 1000);
        enforce(state, limit, now);
        assertThat(neighbour.connects(Machines.INTERNET, Machines.PORT)).isTrue();

        enforce(state, limit, now.plusSeconds(301));
        assertThat(neighbour.connects(Machines.INTERNET, Machines.PORT)).isFalse();
        assertThat(neighbour.connects(Machines.REMOTE_POD, Machines.PORT)).isFalse();
        assertThat(page("/readyz")).isEqualTo("ok");

        enforce(state, limit, now.plus(Duration.ofDays(1)));
        assertThat(marker).doesNotExist();
        assertThat(neighbour.connects(Machines.INTERNET, Machines.PORT)).isTrue();
    }

    @Test
    void damagedOrLostSettingsLiftNoLimitAfterAReboot(@TempDir Path state) throws IOException {
        Path file = Files.writeString(state.resolve(OperatorSettings.FILE), "{");
        Path backup = Files.writeString(SettingsFile.backupOf(file), "{\"operator\": {\"bandwidth\": \"8M\"}}");
        TrafficLimits running = limits(state);
        assertThat(hasRules(running, file)).isTrue();

        Files.createFile(state.resolve(SettingsFile.KUBELET_CONFIG));
        Files.delete(file);
        Files.delete(backup);
        assertThat(hasRules(running, file)).isTrue();
        assertThat(neighbour.connects(Machines.INTERNET, Machines.PORT)).isTrue();

        TrafficLimits restarted = limits(state);
        assertThatThrownBy(() -> hasRules(restarted, file)).hasStackTraceContaining("pods are cut off");
        assertThat(neighbour.connects(Machines.INTERNET, Machines.PORT)).isFalse();

        Files.writeString(file, "{}");
        assertThat(hasRules(restarted, file)).isFalse();
    }

    @Test
    void statusPageReportsThatNoGatewayResponds() {
        assertThat(page("/egress")).isEqualTo("no gateway responds");
    }

    private boolean hasRules(TrafficLimits limits, Path settings) {
        return machines.node.in(() -> {
            limits.follow(settings, Instant.EPOCH);
            return TrafficLimits.TABLE.isIntact();
        });
    }

    @AfterEach
    void liftLimits(@TempDir Path state) {
        enforce(state, Map.of(), Instant.EPOCH);
    }

    /** The Service is deleted first, so that the datapath cannot choose the same endpoint again. */
    private void assertConnectionSurvives(TestPod pod, int number, Runnable flood) throws IOException {
        String address = "10.56.0.3" + number;
        service(pod.name(), address, Machines.REMOTE_POD, 9000);
        try (ServerSocket server = machines.mesh.in(() -> new ServerSocket(9000));
                Socket client = soon().ignoreException(AssertionError.class)
                        .until(() -> pod.network().in(() -> new Socket(address, 443)), Socket::isConnected);
                Socket accepted = server.accept()) {
            api.client.services().inNamespace("default").withName(pod.name()).delete();
            soon().until(() -> !pod.connects(address, 443));
            flood.run();
            for (List<Socket> ends : List.of(List.of(accepted, client), List.of(client, accepted))) {
                ends.getFirst().getOutputStream().write(7);
                ends.getLast().setSoTimeout(TIMEOUT_MILLIS);
                assertThat(ends.getLast().getInputStream().read()).isEqualTo(7);
            }
        }
    }

    private static TrafficLimits limits(Path state) {
        return new TrafficLimits(
                state, ServiceProcess.NODE.pods(), ServiceProcess.NODE.zone().control());
    }

    /** Each call uses a new instance, as a restart of the service does. */
    private void enforce(Path state, Map<String, String> settings, Instant now) {
        machines.node.in(() -> {
            limits(state).enforce(new OperatorSettings(settings), now);
            return true;
        });
    }

    /** A burst of one second and 1 MB for each second since, plus a tenth for headers. */
    private static long allowance(long startNanos) {
        return (1_000_000 + (System.nanoTime() - startNanos) / 1000) * 11 / 10;
    }

    private static long received(NetworkNamespace in) {
        return Json.treeOrMissing(Machines.run(in, "ip -json -stats link show eth0"))
                .at("/0/stats64/rx/bytes")
                .asLong();
    }

    private int tracked(TestPod pod) {
        return Integer.parseInt(Machines.run(machines.node, "conntrack -L -s " + pod.address() + " 2>/dev/null | wc -l")
                .strip());
    }

    /** Each flow has two packets, because an LRU map first evicts the entries that were never read. */
    private static void scan(TestPod pod, String target, int ports) {
        send(
                pod.network(),
                IntStream.range(0, 2 * ports)
                        .mapToObj(i -> datagram(target, 10_000 + i / 2, 1))
                        .toList());
    }

    private static void send(NetworkNamespace from, String target, int count) {
        send(from, Collections.nCopies(count, datagram(target, 7000, DATAGRAM_BYTES)));
    }

    private static void send(NetworkNamespace from, List<DatagramPacket> packets) {
        from.in(() -> {
            try (DatagramSocket socket = new DatagramSocket()) {
                for (DatagramPacket packet : packets) {
                    socket.send(packet);
                }
            }
            return true;
        });
    }

    private static DatagramPacket datagram(String target, int port, int bytes) {
        return new DatagramPacket(new byte[bytes], bytes, new InetSocketAddress(target, port));
    }
}
