// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import javax.net.ssl.SSLSocket;
import net.statemesh.evm.type.Word;
import net.statemesh.validator.core.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a node remembers about its peers, over real connections. */
@Timeout(300)
class PeerMemoryTest implements PeerNetwork.Hearer {
    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    @TempDir
    Path folder;

    private final BlockingQueue<Long> joined = new LinkedBlockingQueue<>();
    private final BlockingQueue<Long> left = new LinkedBlockingQueue<>();

    @Override
    public void joined(long peer) {
        joined.add(peer);
    }

    @Override
    public void received(long peer, Message message) {}

    @Override
    public void left(long peer) {
        left.add(peer);
    }

    @Test
    void restartedNodeFindsTheNetworkWithoutItsBootNode() throws Exception {
        Path file = Files.writeString(folder.resolve("node.txt"), "damaged");
        try (PeerNetwork other = network("other", "127.0.0.1")) {
            try (PeerNetwork boot = network("boot", "127.0.0.1", other.own())) {
                try (PeerNetwork _ = network("node", null, boot.own())) {
                    await().atMost(PATIENCE)
                            .untilAsserted(() -> assertThat(file).hasContent("statemesh-peers 1\n" + other.own()));
                }
            }
            try (PeerNetwork node = network("node", null)) {
                await().atMost(PATIENCE).until(() -> node.count() == 1);
            }
        }
    }

    @Test
    void peerWithMalformedMessagesIsBanned() throws Exception {
        try (PeerNetwork node = network("node", "127.0.0.1")) {
            for (int i = 0; i < 3; i++) {
                try (SSLSocket socket = call(node, "faulty")) {
                    socket.getOutputStream().write(new byte[Integer.BYTES]);
                    left.take();
                    socket.setSoTimeout(0);
                }
            }
            assertThatThrownBy(() -> call(node, "faulty")).isInstanceOf(IOException.class);
        }
    }

    @Test
    void peerWithInvalidEventsIsDroppedAndBanned() throws Exception {
        try (PeerNetwork node = network("node", "127.0.0.1");
                SSLSocket _ = call(node, "faulty")) {
            long peer = joined.take();
            for (int i = 0; i < 20; i++) {
                node.penalize(peer, "invalid event");
            }
            assertThat(left.take()).isEqualTo(peer);
            assertThatThrownBy(() -> call(node, "faulty")).isInstanceOf(IOException.class);
        }
    }

    private PeerNetwork network(String name, String advertised, PeerAddress... peers) throws IOException {
        return new PeerNetwork(
                NodeKey.in(folder.resolve(name)),
                null,
                null,
                Word.ONE,
                new InetSocketAddress(LOOPBACK, 0),
                advertised,
                List.of(peers),
                this,
                folder.resolve(name + ".txt"));
    }

    private SSLSocket call(PeerNetwork node, String name) throws IOException {
        SSLSocket socket = (SSLSocket) NodeKey.in(folder.resolve(name))
                .tls()
                .getSocketFactory()
                .createSocket(LOOPBACK, node.own().port());
        new Peer(0, socket, false).greet(Word.ONE, List.of());
        return socket;
    }
}
