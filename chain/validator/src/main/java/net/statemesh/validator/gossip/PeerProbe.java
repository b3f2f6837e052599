// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Gatherers;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.SSLSocketFactory;
import net.statemesh.evm.type.Word;

/**
 * The result of greeting a node once, which shows whether it has the same genesis.
 *
 * @param problem empty if the node accepted the greeting
 */
public record PeerProbe(PeerAddress peer, boolean hasOtherChain, Optional<String> problem) {
    private static final int CONNECT_MILLIS = 5_000;

    /** Greets all nodes at the same time. The key must not be that of a running node, whose connections the greeting would replace. */
    public static List<PeerProbe> ofAll(List<PeerAddress> peers, NodeKey key, Word genesis) {
        SSLSocketFactory tls = key.tls().getSocketFactory();
        return peers.stream()
                .gather(Gatherers.mapConcurrent(PeerLimits.MAX_PEERS, peer -> of(peer, tls, genesis)))
                .toList();
    }

    private static PeerProbe of(PeerAddress address, SSLSocketFactory tls, Word genesis) {
        try (Socket plain = new Socket()) {
            plain.connect(address.socket(), CONNECT_MILLIS);
            try (Peer peer =
                    new Peer(0, (SSLSocket) tls.createSocket(plain, address.host(), address.port(), true), false)) {
                if (!peer.id.equals(address.id())) {
                    throw new IOException("the node there has the ID " + peer.id);
                }
                peer.greet(genesis, List.of());
                return new PeerProbe(address, false, Optional.empty());
            }
        } catch (IOException e) {
            return new PeerProbe(
                    address,
                    e instanceof OtherChainException,
                    Optional.of(address.host() + ":" + address.port() + ": "
                            + Objects.requireNonNullElse(e.getMessage(), "it closed the connection")));
        }
    }
}
