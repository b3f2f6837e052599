// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.distribution;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Parts;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.GrantSource;
import net.statemesh.mesh.membership.SigningKey;
import net.statemesh.mesh.membership.WireGuardSecret;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Streams a store's membership to the members that prove that they hold a granted WireGuard key. */
public final class MembershipServer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipServer.class);
    private static final int MAX_HELLO_BYTES = 4_096;
    private static final int MAX_HANDSHAKES = 512;
    private static final int MAX_HANDSHAKES_PER_ADDRESS = 16;
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(20);
    /** Every rotation is a change for all members, so one member must not cause many. */
    private static final Duration MIN_ROTATION_INTERVAL = Duration.ofSeconds(20);

    private final Parts parts = new Parts();
    private final Set<Subscriber> connections = ConcurrentHashMap.newKeySet();
    private final Map<Subscriber, Long> handshakeStartNanos = new ConcurrentHashMap<>();
    private final Map<String, Long> rotatedNanos = new HashMap<>();
    private final SSLContext tls;
    private final Broadcast broadcast;
    private final ServerSocket listener;

    /** Starts to serve at once, and passes members' requests for new keys to {@code source}. */
    public MembershipServer(InetSocketAddress address, SigningKey key, MembershipStore store, GrantSource source)
            throws IOException {
        tls = ZoneTls.server(key);
        broadcast = new Broadcast(key);
        listener = parts.keep(new ServerSocket(address.getPort(), MAX_HANDSHAKES, address.getAddress()));
        store.onChange(() -> broadcast.publish(store.current()));
        broadcast.publish(store.current());
        parts.keep(Daemon.start("mesh-accept", Set.of(IOException.class), this::accept));
        parts.keep(Daemon.start("mesh-handshakes", Set.of(), this::expireHandshakes));
        parts.keep(Daemon.start("mesh-rotations", Set.of(IOException.class), () -> rotateKeys(source)));
    }

    public int port() {
        return listener.getLocalPort();
    }

    /** Tells all members where this machine receives each member's packets from. */
    public void observe(Map<String, Endpoint> sources) {
        broadcast.observe(sources);
    }

    private Duration accept() throws IOException {
        Subscriber subscriber = new Subscriber(listener.accept());
        InetAddress from = subscriber.socket().getInetAddress();
        if (handshakeStartNanos.keySet().stream()
                        .filter(other -> other.socket().getInetAddress().equals(from))
                        .count()
                >= MAX_HANDSHAKES_PER_ADDRESS) {
            subscriber.close();
            return Duration.ZERO;
        }
        if (handshakeStartNanos.size() >= MAX_HANDSHAKES) {
            // Evicting the oldest keeps idle connections from locking members out.
            handshakeStartNanos.entrySet().stream()
                    .min(Map.Entry.comparingByValue())
                    .ifPresent(oldest -> drop(oldest.getKey()));
        }
        connections.add(subscriber);
        handshakeStartNanos.put(subscriber, System.nanoTime());
        Thread.ofVirtual().name("mesh-subscriber").start(() -> serve(subscriber));
        return Duration.ZERO;
    }

    private void serve(Subscriber subscriber) {
        try {
            SSLSocket socket = ZoneTls.accept(tls, subscriber.socket());
            WireGuardSecret challenge = WireGuardSecret.generate();
            socket.getOutputStream().write(new Message.Challenge(challenge.publicKey()).frame());
            if (Message.read(socket.getInputStream(), MAX_HELLO_BYTES) instanceof Message.Hello hello
                    && hello.answers(challenge)
                    && broadcast.subscribe(subscriber, hello)) {
                handshakeStartNanos.remove(subscriber);
                subscriber.writeTo(socket.getOutputStream());
            } else {
                socket.getOutputStream()
                        .write(new Message.Refusal(
                                        "the zone has no grant for this name and key; the machine was revoked or has not enrolled")
                                .frame());
            }
        } catch (IOException | GeneralSecurityException | InterruptedException | RuntimeException e) {
            LOG.debug("from={} disconnected: {}", subscriber.socket().getRemoteSocketAddress(), e.toString());
        } finally {
            drop(subscriber);
        }
    }

    private void drop(Subscriber subscriber) {
        subscriber.close();
        handshakeStartNanos.remove(subscriber);
        connections.remove(subscriber);
        broadcast.unsubscribe(subscriber);
    }

    private Duration expireHandshakes() {
        handshakeStartNanos.forEach((subscriber, start) -> {
            if (System.nanoTime() - start > HANDSHAKE_TIMEOUT.toNanos()) {
                drop(subscriber);
            }
        });
        return Message.HEARTBEAT;
    }

    private Duration rotateKeys(GrantSource source) throws IOException {
        rotatedNanos.values().removeIf(at -> System.nanoTime() - at > MIN_ROTATION_INTERVAL.toNanos());
        for (Broadcast.Rotation rotation : broadcast.requestedRotations()) {
            if (rotatedNanos.putIfAbsent(rotation.name(), System.nanoTime()) == null) {
                source.rotateKey(rotation.name(), rotation.from(), rotation.to());
                LOG.info("member={} requested the WireGuard key {}", rotation.name(), rotation.to());
            }
        }
        return Message.HEARTBEAT;
    }

    @Override
    public void close() {
        parts.close();
        connections.forEach(Subscriber::close);
    }
}
