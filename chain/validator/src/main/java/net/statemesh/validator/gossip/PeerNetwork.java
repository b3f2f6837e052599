// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import net.statemesh.daemon.Daemon;
import net.statemesh.evm.type.Word;
import net.statemesh.validator.core.Message;
import net.statemesh.validator.core.Outbox;
import net.statemesh.validator.event.EventCodec;
import net.statemesh.validator.event.TransactionReading;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains connections to configured and discovered peers, at most one per node ID. Each connection runs on its own
 * virtual threads. Configured peers are exempt from bans and from the shared limits. It is thread-safe. Any node with
 * the same genesis may connect, within those limits.
 */
public final class PeerNetwork implements Outbox, AutoCloseable {
    /** The connection limit. Only configured peers and the reserved outbound connections may exceed it. */
    public static final int MAX_PEERS = PeerLimits.MAX_PEERS;
    /** The name of the file, in the folder of a node, with the addresses of peers that it has reached. */
    public static final String SAVED_ADDRESSES = "peers.txt";

    /** The limit on bytes buffered for all unconfigured peers. Above it, the peer with the most is dropped. */
    static final long MAX_STRANGERS_BYTES = 128L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(PeerNetwork.class);
    private static final int MAX_SHARED_ADDRESSES = 48;
    private static final int BACKLOG = 64;
    private static final int CONNECT_MILLIS = 5_000;
    private static final Duration DIALLING = Duration.ofMillis(500);
    /** The retry delay for a peer on another chain, which only a corrected network file can fix. */
    private static final Duration OTHER_CHAIN = Duration.ofSeconds(30);

    /**
     * The listener for peer connections and messages. {@link #received} may block, which applies backpressure to that
     * peer. Connections call it concurrently, each in the order joined, received, left. A peer's number identifies one
     * connection and is never reused.
     */
    public interface Hearer {
        void joined(long peer);

        void received(long peer, Message message) throws InterruptedException;

        /** Receives a message together with its encoded size. */
        default void received(long peer, Message message, int bytes) throws InterruptedException {
            received(peer, message);
        }

        void left(long peer);
    }

    private final NodeKey key;
    private final SSLContext tls;
    private final MessageCodec codec;
    private final Word genesis;
    private final Hearer listener;
    private final @Nullable PeerAddress own;
    private final AddressBook addresses;
    private final Map<String, Peer> byId = new ConcurrentHashMap<>();
    private final Map<Long, Peer> byNumber = new ConcurrentHashMap<>();
    private final Set<String> dialling = Collections.newSetFromMap(new ConcurrentHashMap<>());
    private final AtomicLong numbers = new AtomicLong();
    private final Handshakes handshakes = new Handshakes();
    private final ServerSocket server;
    private final Daemon dialler;
    private final PeerScores scores = new PeerScores();
    private final @Nullable SavedAddresses saved;
    private volatile boolean isClosed;

    /** A network that does not save the addresses of its peers. */
    public PeerNetwork(
            NodeKey key,
            EventCodec events,
            TransactionReading transactions,
            Word genesis,
            InetSocketAddress listen,
            @Nullable String advertised,
            List<PeerAddress> peers,
            Hearer listener)
            throws IOException {
        this(key, events, transactions, genesis, listen, advertised, peers, listener, null);
    }

    /**
     * Starts to listen and dial.
     *
     * @param advertised the host at which others reach this node; null for a node that only dials
     * @param savedAddresses the file that keeps the addresses of peers across restarts; null for none
     */
    public PeerNetwork(
            NodeKey key,
            EventCodec events,
            TransactionReading transactions,
            Word genesis,
            InetSocketAddress listen,
            @Nullable String advertised,
            List<PeerAddress> peers,
            Hearer listener,
            @Nullable Path savedAddresses)
            throws IOException {
        this.key = key;
        this.genesis = genesis;
        this.listener = listener;
        tls = key.tls();
        codec = new MessageCodec(events, transactions);
        addresses = new AddressBook(peers);
        saved = savedAddresses == null ? null : new SavedAddresses(savedAddresses);
        if (saved != null) {
            saved.load().forEach(addresses::restore);
        }
        server = new ServerSocket();
        try {
            server.bind(listen, BACKLOG);
        } catch (BindException e) {
            server.close();
            throw new IOException("the gossip cannot listen at " + listen + ": " + e.getMessage(), e);
        }
        own = advertised == null ? null : new PeerAddress(key.id(), advertised, server.getLocalPort());
        Thread.ofVirtual().name("chain-listener").start(this::acceptAll);
        dialler = Daemon.start("chain-dialler", Set.of(), this::dialMissing);
    }

    private void acceptAll() {
        while (!isClosed) {
            try {
                Socket caller = server.accept();
                handshakes.begin(caller).ifPresent(PeerNetwork::close);
                Thread.ofVirtual()
                        .name("chain-peer")
                        .start(() -> acceptPeer(caller).ifPresent(this::serve));
            } catch (IOException e) {
                if (!isClosed) {
                    LOG.warn("event=accept-failed", e);
                }
            }
        }
    }

    private Optional<Peer> acceptPeer(Socket caller) {
        try {
            SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(caller, null, true);
            socket.setNeedClientAuth(true);
            return greet(socket, true, null);
        } catch (IOException e) {
            LOG.trace("event=caller-refused", e);
            close(caller);
            return Optional.empty();
        } finally {
            handshakes.end(caller);
        }
    }

    /** Returns why the peer may not connect, or null if it may. */
    private @Nullable String refusal(Peer peer) {
        if (addresses.isConfigured(peer.id)) {
            return null;
        }
        return scores.isBanned(peer.id, peer.origin, millis())
                ? "it is banned for invalid messages"
                : PeerLimits.refusal(peer.connection(), connectionsExcept(peer.id));
    }

    private List<PeerLimits.Connection> connectionsExcept(String id) {
        return byId.values().stream()
                .filter(each -> !each.id.equals(id))
                .map(Peer::connection)
                .toList();
    }

    private Duration dialMissing() {
        if (saved != null) {
            saved.save(addresses.reached());
        }
        boolean mayDial = PeerLimits.mayDial(connectionsExcept(key.id()));
        for (PeerAddress address : addresses.due(millis())) {
            boolean isMissing = !byId.containsKey(address.id()) && !address.id().equals(key.id());
            if (isMissing && (mayDial || addresses.isConfigured(address.id())) && dialling.add(address.id())) {
                Thread.ofVirtual().name("chain-peer").start(() -> dial(address));
            }
        }
        return DIALLING;
    }

    private static long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private void dial(PeerAddress address) {
        try (Socket plain = new Socket()) {
            addresses.failed(address, millis()); // The attempt counts as failed until it succeeds.
            plain.connect(address.socket(), CONNECT_MILLIS);
            SSLSocket socket =
                    (SSLSocket) tls.getSocketFactory().createSocket(plain, address.host(), address.port(), true);
            greet(socket, false, address).ifPresent(peer -> {
                addresses.answered(address);
                serve(peer);
            });
        } catch (OtherChainException e) {
            LockSupport.parkNanos(OTHER_CHAIN.toNanos());
        } catch (IOException e) {
            LOG.debug("event=peer-away peer={} reason=\"{}\"", address, e.getMessage());
        } finally {
            dialling.remove(address.id());
        }
    }

    /** Performs the handshake and the greeting. Returns empty if the peer is rejected. */
    private Optional<Peer> greet(SSLSocket socket, boolean isIncoming, @Nullable PeerAddress expected)
            throws OtherChainException {
        try {
            Peer peer = new Peer(numbers.incrementAndGet(), socket, isIncoming);
            if (expected != null && !peer.id.equals(expected.id())) {
                throw new IOException(expected + " presented the key " + peer.id);
            }
            String refusal = refusal(peer);
            if (refusal != null) {
                throw new IOException(refusal);
            }
            List<PeerAddress> named = peer.greet(genesis, sharedAddresses());
            named.stream().filter(other -> other.id().equals(peer.id)).forEach(addresses::announced);
            named.stream()
                    .filter(other -> !other.id().equals(key.id()))
                    .forEach(other -> addresses.learn(other, peer.origin.isPublic() ? peer.origin.subnet() : null));
            return Optional.of(peer);
        } catch (OtherChainException e) {
            LOG.warn("event=peer-refused peer={} reason=\"{}\"", socket.getRemoteSocketAddress(), e.getMessage());
            close(socket);
            throw e;
        } catch (IOException e) {
            LOG.info("event=peer-refused peer={} reason=\"{}\"", socket.getRemoteSocketAddress(), e.getMessage());
            close(socket);
            return Optional.empty();
        }
    }

    /** Serves a greeted connection until it closes. */
    private void serve(Peer peer) {
        if (!register(peer)) {
            peer.close();
            return;
        }
        Thread writer = Thread.ofVirtual().name("chain-writer").start(() -> {
            try {
                peer.write();
            } catch (InterruptedException e) {
                LOG.trace("event=writer-ended", e);
            }
        });
        LOG.info("event=peer-joined peer={} id={}", peer.remote(), peer.id);
        listener.joined(peer.number);
        try {
            peer.read(
                    codec,
                    this::limitStrangers,
                    reason -> penalize(peer, PeerScores.MALFORMED_MESSAGE, reason),
                    (message, bytes) -> listener.received(peer.number, message, bytes));
        } catch (InterruptedException e) {
            LOG.trace("event=reader-ended", e);
        } finally {
            writer.interrupt();
            byNumber.remove(peer.number);
            byId.remove(peer.id, peer);
            listener.left(peer.number);
        }
    }

    private static void close(Socket socket) {
        try (socket) {
            socket.setSoTimeout(0); // See Peer.close.
        } catch (IOException e) {
            LOG.trace("event=socket-unclosable", e);
        }
    }

    /** Adds a connection. If two nodes dial each other, both keep the connection that the lower ID opened. */
    private synchronized boolean register(Peer peer) {
        Peer before = byId.get(peer.id);
        if (peer.id.equals(key.id()) || isClosed || refusal(peer) != null) {
            return false;
        }
        if (before != null) {
            boolean isPreferred = peer.isIncoming == (peer.id.compareTo(key.id()) < 0);
            if (before.isIncoming != peer.isIncoming && !isPreferred) {
                return false;
            }
            before.drop();
        }
        byId.put(peer.id, peer);
        byNumber.put(peer.number, peer);
        return true;
    }

    private List<PeerAddress> sharedAddresses() {
        List<PeerAddress> sharedAddresses = new ArrayList<>();
        if (own != null) {
            sharedAddresses.add(own);
        }
        sharedAddresses.addAll(addresses.answering(MAX_SHARED_ADDRESSES));
        return sharedAddresses;
    }

    /** Enforces {@link #MAX_STRANGERS_BYTES}. It is synchronized so that two threads do not drop the same peer. */
    private synchronized void limitStrangers() {
        List<Peer> strangers = byNumber.values().stream()
                .filter(peer -> !addresses.isConfigured(peer.id))
                .toList();
        if (strangers.stream().mapToLong(Peer::heldBytes).sum() > MAX_STRANGERS_BYTES) {
            Peer greediest = Collections.max(strangers, Comparator.comparingLong(Peer::heldBytes));
            LOG.warn(
                    "event=peer-dropped peer={} reason=\"it uses the most of the shared buffer limit of {} bytes\"",
                    greediest.remote(),
                    MAX_STRANGERS_BYTES);
            greediest.drop();
        }
    }

    @Override
    public void send(long peer, Message message) {
        Peer connected = byNumber.get(peer);
        if (connected != null) {
            connected.send(MessageCodec.encode(message));
            if (connected.heldBytes() > Peer.LARGE_BYTES) {
                limitStrangers();
            }
        }
    }

    /** Counts an invalid event against the peer that sent it. */
    @Override
    public void penalize(long peer, String reason) {
        Peer connected = byNumber.get(peer);
        if (connected != null) {
            penalize(connected, PeerScores.INVALID_EVENT, reason);
        }
    }

    private void penalize(Peer peer, int points, String reason) {
        if (addresses.isConfigured(peer.id)) {
            return;
        }
        scores.penalize(peer.id, peer.origin, points, millis());
        if (scores.isBanned(peer.id, peer.origin, millis())) {
            LOG.warn("event=peer-banned peer={} id={} reason=\"{}\"", peer.remote(), peer.id, reason);
            peer.drop();
        }
    }

    public String id() {
        return key.id();
    }

    public @Nullable PeerAddress own() {
        return own;
    }

    public int count() {
        return byNumber.size();
    }

    @Override
    public void close() {
        isClosed = true;
        dialler.close();
        try {
            server.close();
        } catch (IOException e) {
            LOG.debug("event=listener-unclosable", e);
        }
        byNumber.values().forEach(Peer::drop);
    }
}
