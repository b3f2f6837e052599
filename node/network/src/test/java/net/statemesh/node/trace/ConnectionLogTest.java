// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.trace;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import net.statemesh.datapath.traffic.NetworkNamespace;
import net.statemesh.machine.FileTree;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.machine.Parts;
import net.statemesh.node.trace.TraceResult.Verdict;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Pods of 100 projects send real packets through a machine that masquerades them. No namespace has a link to the host. */
@Tag("acceptance")
class ConnectionLogTest {
    private static final String MACHINE = "192.168.7.2";
    private static final String ROUTER = "198.51.100.7";
    private static final String SERVER = "203.0.113.9";
    private static final int PROJECTS = 100;
    private static final int PORT = 8080;
    private static final int TIMEOUT_MILLIS = 30_000;
    private static final int MAX_BYTES = 64 << 10;

    private final Parts parts = new Parts();
    private final NetworkNamespace pods = namespace("pods");
    private final NetworkNamespace machine = namespace("machine");
    private final NetworkNamespace outside = namespace("outside");
    private final Map<String, String> projects = new HashMap<>();
    private volatile Instant now = Instant.parse("2030-03-01T10:00:00Z");
    private ServerSocket server;
    private DatagramSocket datagrams;
    private ConnectionLog log;

    @TempDir
    Path folder;

    @BeforeEach
    void connectNamespaces() throws IOException {
        run(machine, """
                ip link add in type veth peer name eth0 netns %s; ip link add out type veth peer name eth0 netns %s
                ip address add 10.32.32.1/24 dev in; ip address add 192.168.7.2/24 dev out
                ip link set in up; ip link set out up; ip route add 203.0.113.0/24 dev out
                echo 1 >/proc/sys/net/ipv4/ip_forward
                nft "table ip nat { chain out { type nat hook postrouting priority 100; masquerade fully-random; }; }"
                """.formatted(pods.name(), outside.name()));
        run(pods, """
                ip link set eth0 up; seq -f "address add 10.32.32.%g/24 dev eth0" 2 101 | ip -batch -
                ip route add 203.0.113.0/24 via 10.32.32.1
                """);
        run(outside, "ip link set eth0 up; ip address add 203.0.113.9 dev eth0; ip route add default dev eth0");
        server = parts.keep(outside.in(() -> new ServerSocket(PORT)));
        server.setSoTimeout(TIMEOUT_MILLIS);
        datagrams = parts.keep(outside.in(() -> new DatagramSocket(PORT)));
        datagrams.setSoTimeout(TIMEOUT_MILLIS);
        IntStream.range(0, PROJECTS).forEach(i -> projects.put(address(i), "project-" + i));
    }

    @AfterEach
    void removeNamespaces() {
        parts.close();
    }

    @Test
    void connectionsFromAnHourAgoAreTracedAfterARestartAndTheReuseOfAllAddresses() throws IOException {
        start();
        List<TraceQuery> complaints = new ArrayList<>();
        for (int i = 0; i < PROJECTS; i++) {
            complaints.add(connect(i));
        }
        pass(60);
        projects.replaceAll((_, _) -> "successor");
        log.assign(projects);
        log.close();
        start();
        pass(3600);

        for (int i = 0; i < PROJECTS; i++) {
            assertThat(complaints.get(i).address()).isEqualTo(MACHINE);
            assertThat(trace(complaints.get(i)).project()).isEqualTo("project-" + i);
        }
        assertThat(trace(repeatedNow(complaints.getFirst())).verdict()).isEqualTo(Verdict.NONE);
        assertThat(trace(connect(0)).project()).isEqualTo("successor");
    }

    @Test
    void aPodDoesNotInheritTheConnectionsOfItsAddress() throws IOException {
        start();
        DatagramSocket socket = datagramSocket(0);
        TraceQuery first = send(socket);
        log.assign(Map.of(address(0), "successor"));
        pass(60);

        assertThat(trace(send(socket)).project()).isEqualTo("successor");
        assertThat(trace(first).project()).isEqualTo("project-0");
    }

    @Test
    void aLongConnectionIsFoundInLaterSegmentsAndExpiresWithThem() throws IOException {
        start();
        TraceQuery opened = connect(7);
        pass(3700);
        assertThat(trace(repeatedNow(opened)).project()).isEqualTo("project-7");

        now = now.plus(Retention.MAX_AGE);
        pass(60);
        assertThat(trace(repeatedNow(opened)).project()).isEqualTo("project-7");
        assertThat(trace(opened).verdict()).isEqualTo(Verdict.INCOMPLETE);
    }

    @Test
    void aCrashLeavesAGapInWhichNoProjectIsNamed() throws IOException {
        start();
        TraceQuery before = connect(1);
        pass(60);
        now = now.plusSeconds(20);
        TraceQuery during = connect(2);
        now = now.plusSeconds(20);
        start();

        assertThat(trace(before).project()).isEqualTo("project-1");
        assertThat(trace(during).verdict()).isEqualTo(Verdict.INCOMPLETE);
        assertThat(trace(repeatedNow(during)).project()).isEqualTo("project-2");
    }

    @Test
    void lostEventsAreReported() throws IOException {
        start(4096, 1 << 20);
        scan(0, 500);

        TraceResult result = trace(connect(1));

        assertThat(result.project()).isEmpty();
        assertThat(result.candidates()).contains("project-1");
        assertThat(result.machines().toString()).contains("faster than they could be recorded");
    }

    @Test
    void aFloodDiscardsOnlyItsOwnRecords() throws IOException {
        start(32 << 20, MAX_BYTES);
        TraceQuery quiet = withDestination(connect(1));
        TraceQuery loud = withDestination(connect(0));
        scan(0, 2 * MAX_BYTES / Segment.RECORD_BYTES);

        assertThat(trace(quiet).project()).isEqualTo("project-1");
        assertThat(trace(loud).verdict()).isEqualTo(Verdict.INCOMPLETE);
        assertThat(log.search(loud).gaps()).extracting(Findings.Gap::project).containsExactly("project-0");
        try (Stream<Path> files = Files.walk(folder)) {
            assertThat(files.mapToLong(file -> file.toFile().length()).sum()).isLessThan(MAX_BYTES);
        }
    }

    @Test
    void aRefusedConnectionIsFoundByItsDestination() throws IOException {
        start();
        assertThatThrownBy(() -> open(5, 22)).hasRootCauseMessage("Connection refused");

        assertThat(trace(new TraceQuery(MACHINE, 0, SERVER, 22, now.toEpochMilli(), 10))
                        .project())
                .isEqualTo("project-5");
    }

    @Test
    void behindARouterThatKeepsPortsTheProjectIsProbable() throws IOException {
        start();
        translateAgain(ROUTER);
        connect(3);
        TraceQuery complaint = connect(4);

        assertThat(complaint.address()).isEqualTo(ROUTER);
        assertThat(trace(complaint).verdict()).isEqualTo(Verdict.PROBABLE);
        assertThat(trace(complaint).candidates()).containsExactly("project-4");
    }

    @Test
    void behindARouterThatChangesPortsTheDestinationDecides() throws IOException {
        start();
        translateAgain(ROUTER + ":600-700");
        scan(3, 5);
        TraceQuery complaint = withDestination(connect(4));
        assertThat(trace(complaint).candidates()).containsExactly("project-4");

        connect(5);
        assertThat(trace(complaint).verdict()).isEqualTo(Verdict.AMBIGUOUS);
    }

    @Test
    void recordingResumesAfterAWriteHasFailed() throws IOException {
        start();
        FileTree.remove(folder);
        TraceQuery lost = connect(1);
        pass(120);

        assertThat(trace(lost).verdict()).isEqualTo(Verdict.INCOMPLETE);
        assertThat(trace(connect(2)).project()).isEqualTo("project-2");
    }

    private void start() throws IOException {
        start(1 << 20, 1 << 20);
    }

    private void start(int queueBytes, long maxBytes) throws IOException {
        Conntrack conntrack = machine.in(() -> new Conntrack(Ipv4Range.of("10.32.32.0/24"), queueBytes));
        log = parts.keep(new ConnectionLog(folder, conntrack, () -> now, maxBytes));
        log.assign(projects);
        pass(30);
    }

    private void pass(int seconds) {
        for (int i = 0; i < seconds; i += 30) {
            now = now.plusSeconds(30);
            log.update(false);
        }
    }

    private TraceResult trace(TraceQuery query) throws IOException {
        return TraceResult.of(query, Map.of("machine", log.search(query)), true);
    }

    /** Opens a connection, and returns what the server saw of it. */
    private TraceQuery connect(int pod) throws IOException {
        open(pod, PORT);
        return complaint((InetSocketAddress) parts.keep(server.accept()).getRemoteSocketAddress());
    }

    private void open(int pod, int port) {
        pods.in(() -> {
            Socket socket = parts.keep(new Socket(Proxy.NO_PROXY));
            socket.bind(new InetSocketAddress(address(pod), 0));
            socket.connect(new InetSocketAddress(SERVER, port), TIMEOUT_MILLIS);
            return socket;
        });
    }

    private DatagramSocket datagramSocket(int pod) {
        return parts.keep(pods.in(() -> new DatagramSocket(new InetSocketAddress(address(pod), 0))));
    }

    private TraceQuery send(DatagramSocket socket) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[1], 1, new InetSocketAddress(SERVER, PORT));
        socket.send(packet);
        datagrams.receive(packet);
        return complaint((InetSocketAddress) packet.getSocketAddress());
    }

    private void scan(int pod, int ports) throws IOException {
        DatagramSocket socket = datagramSocket(pod);
        for (int i = 1; i <= ports; i++) {
            socket.send(new DatagramPacket(new byte[1], 1, new InetSocketAddress(SERVER, PORT + i)));
        }
    }

    private TraceQuery complaint(InetSocketAddress seen) {
        return new TraceQuery(seen.getAddress().getHostAddress(), seen.getPort(), "", 0, now.toEpochMilli(), 10);
    }

    private TraceQuery repeatedNow(TraceQuery query) {
        return complaint(new InetSocketAddress(query.address(), query.port()));
    }

    private static TraceQuery withDestination(TraceQuery query) {
        return new TraceQuery(query.address(), query.port(), SERVER, PORT, query.epochMillis(), 10);
    }

    private void translateAgain(String to) {
        run(
                outside,
                "nft \"table ip nat { chain in { type nat hook input priority 100; ip protocol tcp snat to " + to
                        + "; }; }\"");
    }

    private static String address(int pod) {
        return "10.32.32." + (pod + 2);
    }

    private NetworkNamespace namespace(String name) {
        return parts.keep(
                new NetworkNamespace("smtrace" + ProcessHandle.current().pid() + "-" + name));
    }

    private static void run(NetworkNamespace in, String script) {
        NetworkNamespace.script("nsenter --net=/run/netns/" + in.name() + " sh -ec '" + script + "'");
    }
}
