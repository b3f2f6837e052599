// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import javax.net.ssl.SSLContext;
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
