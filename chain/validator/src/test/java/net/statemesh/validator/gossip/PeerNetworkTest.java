// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLServerSocket;
import javax.net.ssl.SSLSocket;
import net.statemesh.evm.type.Word;
import net.statemesh.lachesis.EventId;
import net.statemesh.machine.Parts;
import net.statemesh.validator.core.Message;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(300)
class PeerNetworkTest {
    private static final int FRIEND = 1_000;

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
    @Tag("slow")
    void nodeTakesAsManyCallersAsItOffersAndBeyondThemOnlyConfiguredOnes() throws Exception {
        try (Parts parts = new Parts()) {
            String friend = NodeKey.in(folder.resolve("caller-" + FRIEND)).id();
            // nobody answers at its address: it calls itself
            ServerSocket unanswered = parts.keep(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            PeerNetwork network =
                    parts.keep(network(hearer, new PeerAddress(friend, "127.0.0.1", unanswered.getLocalPort())));
            for (int caller = 0; caller < PeerNetwork.MAX_PEERS; caller++) {
                parts.keep(call(network, caller));
                joined.acquire();
            }

            assertThat(network.count()).isEqualTo(PeerNetwork.MAX_PEERS);
            assertThatThrownBy(() -> call(network, PeerNetwork.MAX_PEERS)).isInstanceOf(IOException.class);
            parts.keep(call(network, FRIEND));
            joined.acquire();
            assertThat(network.count()).isEqualTo(PeerNetwork.MAX_PEERS + 1);
        } finally {
            ended.complete(null);
        }
    }

    @Test
    void connectionsThatSayNothingKeepNobodyOut() throws Exception {
        try (Parts parts = new Parts()) {
            PeerNetwork network = parts.keep(network(hearer));
            List<Socket> idle = new ArrayList<>();
            for (int i = 0; i < Handshakes.MOST; i++) {
                idle.add(parts.keep(new Socket(
                        InetAddress.getLoopbackAddress(), network.own().port())));
            }
            parts.keep(call(network, 0));
            joined.acquire();
            assertThat(idle.getFirst().getInputStream().read()).isEqualTo(-1);
        } finally {
            ended.complete(null);
        }
    }

    @Test
    void strangersWhoDoNotReadShareOneLimitOfMemory() throws Exception {
        BlockingQueue<Long> callers = new LinkedBlockingQueue<>();
        BlockingQueue<Long> gone = new LinkedBlockingQueue<>();
        PeerNetwork.Hearer watcher = new PeerNetwork.Hearer() {
            @Override
            public void joined(long peer) {
                callers.add(peer);
            }

            @Override
            public void received(long peer, Message message) {}

            @Override
            public void left(long peer) {
                gone.add(peer);
            }
        };
        Message mebibyte =
                new Message.Known(Collections.nCopies((1 << 20) / EventId.SIZE_BYTES, new EventId(0, 0, 0, 0)));
        try (Parts parts = new Parts()) {
            PeerNetwork network = parts.keep(network(watcher));
            List<Long> deaf = new ArrayList<>();
            // each stays below the limit of one peer
            for (int mebibytes : new int[] {45, 60, 45}) {
                parts.keep(call(network, deaf.size()));
                deaf.add(callers.take());
                for (int i = 0; i < mebibytes; i++) {
                    network.send(deaf.getLast(), mebibyte);
                }
            }
            assertThat(gone.take()).isEqualTo(deaf.get(1));
        }
    }

    private PeerNetwork network(PeerNetwork.Hearer listener, PeerAddress... configured) throws IOException {
        return new PeerNetwork(
                NodeKey.in(folder.resolve("own")),
                null,
                null,
                Word.ONE,
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                "127.0.0.1",
                List.of(configured),
                listener);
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
