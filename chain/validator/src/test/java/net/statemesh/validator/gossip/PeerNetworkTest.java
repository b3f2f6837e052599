// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import net.statemesh.evm.type.Word;
import net.statemesh.machine.Parts;
import net.statemesh.validator.core.Message;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class PeerNetworkTest {
    @TempDir
    Path folder;

    private final Semaphore joined = new Semaphore(0);
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private final PeerNetwork.Hearer hearer = new PeerNetwork.Hearer() {
        @Override
        public void joined(long peer) {
            joined.release();
            ended.join(); // so that nobody is read from, and dropped for his silence
        }

        @Override
        public void received(long peer, Message message) {}

        @Override
        public void left(long peer) {}
    };

    @Test
    void nodeTakesAsManyCallersAsItOffersAndNoMore() throws Exception {
        try (Parts parts = new Parts()) {
            PeerNetwork network = parts.keep(new PeerNetwork(
                    NodeKey.in(folder.resolve("own")),
                    null,
                    null,
                    Word.ONE,
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                    "127.0.0.1",
                    List.of(),
                    hearer));
            for (int caller = 0; caller < PeerNetwork.MAX_PEERS; caller++) {
                parts.keep(call(network, caller));
                joined.acquire();
            }

            assertThat(network.count()).isEqualTo(PeerNetwork.MAX_PEERS);
            assertThatThrownBy(() -> call(network, PeerNetwork.MAX_PEERS)).isInstanceOf(IOException.class);
        } finally {
            ended.complete(null);
        }
    }

    @Test
    void peerThatDoesNotReadIsDroppedWithoutHoldingUpTheSender() throws Exception {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        try (SSLServerSocket server = (SSLServerSocket) NodeKey.in(folder.resolve("deaf"))
                        .tls()
                        .getServerSocketFactory()
                        .createServerSocket(0, 1, loopback);
                ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var accepted = threads.submit(() -> {
                SSLSocket socket = (SSLSocket) server.accept();
                socket.getInputStream().skipNBytes(1 << 16); // the writer is in the middle of its message
                return socket;
            });
            Peer peer = new Peer(
                    1,
                    (SSLSocket) NodeKey.in(folder.resolve("own"))
                            .tls()
                            .getSocketFactory()
                            .createSocket(loopback, server.getLocalPort()),
                    false);
            byte[] huge = new byte[40 << 20];
            peer.send(huge);
            CompletableFuture<Thread> writing = new CompletableFuture<>();
            var writer = threads.submit(() -> {
                writing.complete(Thread.currentThread());
                peer.write();
                return "ended";
            });
            try (SSLSocket _ = accepted.get()) {
                await().atMost(Duration.ofMinutes(2)).until(() -> writing.join().getState() == Thread.State.WAITING);

                assertThat(threads.submit(() -> peer.send(huge))).succeedsWithin(Duration.ofMinutes(1));
                assertThat(writer).succeedsWithin(Duration.ofMinutes(1)).isEqualTo("ended");
            }
        }
    }

    private Peer call(PeerNetwork network, int number) throws IOException {
        SSLContext caller = NodeKey.in(folder.resolve("caller-" + number)).tls();
        Peer peer = new Peer(
                0,
                (SSLSocket) caller.getSocketFactory()
                        .createSocket(
                                InetAddress.getLoopbackAddress(), network.own().port()),
                false);
        peer.greet(Word.ONE, List.of());
        return peer;
    }
}
