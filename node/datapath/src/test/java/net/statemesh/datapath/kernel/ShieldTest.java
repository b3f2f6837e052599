// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import net.statemesh.datapath.traffic.NetworkNamespace;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The shield at one end of a veth pair, with real sockets on both sides. */
@Tag("acceptance")
@Timeout(120)
class ShieldTest {
    private static final int GUARDED = 443;
    private static final int OTHER = 22;
    private static final int PATIENCE_MILLIS = 10_000;
    private static final String CLIENT = "192.0.2.2";
    private static final String ROUTER = "192.0.2.1";

    @TempDir
    private Path pins;

    private NetworkNamespace router;
    private NetworkNamespace world;
    private Shield shield;

    @BeforeEach
    void connect() {
        router = new NetworkNamespace("smshield");
        world = new NetworkNamespace("smworld");
        NetworkNamespace.script("""
                mount -t bpf bpf %s
                ip -n smshield link add outer type veth peer name eth0 netns smworld
                ip -n smshield address add 192.0.2.1/24 dev outer
                ip -n smshield address add 2001:db8::1/32 dev outer nodad
                for host in 2 3; do
                  ip -n smworld address add 192.0.2.$host/24 dev eth0
                  ip -n smworld address add 2001:db8:$host::1/32 dev eth0 nodad
                done
                ip -n smshield link set outer up
                ip -n smworld link set eth0 up
                """.formatted(pins));
        shield = new Shield(pins, router.in(() -> LinkNames.index("outer").orElseThrow()));
    }

    @AfterEach
    void disconnect() {
        world.close();
        router.close();
        NetworkNamespace.script("umount " + pins);
    }

    private void raise(int packetsPerSecond, Shield.Prefix... blocked) {
        router.in(() -> {
            shield.raise(new Shield.Settings(Set.of(GUARDED), List.of(blocked), packetsPerSecond), false);
            return true;
        });
    }

    private long count(Shield.Outcome outcome) {
        return shield.counts().orElseThrow().getOrDefault(outcome, 0L);
    }

    private void send(String from, int fromPort, int toPort, String text) {
        world.in(() -> {
            try (DatagramSocket socket = new DatagramSocket(fromPort, InetAddress.ofLiteral(from))) {
                byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
                socket.send(new DatagramPacket(
                        bytes,
                        bytes.length,
                        InetAddress.ofLiteral(from.contains(":") ? "2001:db8::1" : ROUTER),
                        toPort));
            }
            return true;
        });
    }

    private DatagramSocket listen(int port) {
        return router.in(() -> {
            DatagramSocket socket = new DatagramSocket(port);
            socket.setSoTimeout(PATIENCE_MILLIS);
            return socket;
        });
    }

    private static String next(DatagramSocket socket) throws IOException {
        DatagramPacket packet = new DatagramPacket(new byte[64], 64);
        socket.receive(packet);
        return new String(packet.getData(), 0, packet.getLength(), StandardCharsets.UTF_8);
    }

    private void converse(ServerSocket server, String address) throws IOException {
        try (Socket client = world.in(() -> {
                    Socket socket = new Socket();
                    socket.connect(new InetSocketAddress(InetAddress.ofLiteral(address), GUARDED), PATIENCE_MILLIS);
                    return socket;
                });
                Socket accepted = server.accept()) {
            client.getOutputStream().write(7);
            assertThat(accepted.getInputStream().read()).isEqualTo(7);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {ROUTER, "2001:db8::1"})
    void kernelTakesTheCookiesOfTheShieldWhichSendsNoneInCalm(String address) throws IOException {
        raise(0);
        try (ServerSocket server = router.in(() -> new ServerSocket(GUARDED))) {
            server.setSoTimeout(PATIENCE_MILLIS);
            converse(server, address);
            assertThat(count(Shield.Outcome.COOKIE)).isZero();

            // as if its queue were full
            router.in(() -> Files.writeString(Path.of("/proc/sys/net/ipv4/tcp_syncookies"), "2"));
            converse(server, address);
            assertThat(count(Shield.Outcome.COOKIE)).isOne();
        }
    }

    @ParameterizedTest
    @CsvSource({"192.0.2.2, 32, 192.0.2.3", "2001:db8:2::1, 48, 2001:db8:3::1"})
    void blockedRangeReachesOnlyOtherPorts(String blocked, int bits, String neighbour) throws IOException {
        raise(0, new Shield.Prefix(InetAddress.ofLiteral(blocked), bits));
        try (DatagramSocket guarded = listen(GUARDED);
                DatagramSocket other = listen(OTHER)) {
            send(blocked, 0, GUARDED, "blocked");
            send(neighbour, 0, GUARDED, "neighbour");
            send(blocked, 0, OTHER, "operator");

            assertThat(next(guarded)).isEqualTo("neighbour");
            assertThat(next(other)).isEqualTo("operator");
            assertThat(count(Shield.Outcome.BLOCKED)).isOne();
        }
    }

    @Test
    void reflectionsAndWhatIsOverTheRateAreDropped() throws IOException {
        raise(1);
        try (DatagramSocket guarded = listen(GUARDED)) {
            send(CLIENT, 123, GUARDED, "reflected");
            send(CLIENT, 0, GUARDED, "first");
            assertThat(next(guarded)).isEqualTo("first");
            await().until(() -> {
                send(CLIENT, 0, GUARDED, "more");
                return count(Shield.Outcome.OVER_RATE) > 0;
            });
            send("192.0.2.3", 0, GUARDED, "neighbour");

            await().until(() -> next(guarded).equals("neighbour"));
            assertThat(count(Shield.Outcome.REFLECTED)).isOne();
        }
    }

    @Test
    void isChangedAndTakenAwayInUse() throws IOException {
        Shield.Prefix everybody = new Shield.Prefix(InetAddress.ofLiteral("0.0.0.0"), 0);
        try (DatagramSocket guarded = listen(GUARDED)) {
            raise(0, everybody);
            raise(0);
            send(CLIENT, 0, GUARDED, "changed");
            assertThat(next(guarded)).isEqualTo("changed");

            raise(0, everybody);
            assertThat(shield.lower()).isTrue();
            send(CLIENT, 0, GUARDED, "gone");
            assertThat(next(guarded)).isEqualTo("gone");
            assertThat(shield.counts()).isEmpty();
            assertThat(shield.lower()).isFalse();
        }
    }
}
