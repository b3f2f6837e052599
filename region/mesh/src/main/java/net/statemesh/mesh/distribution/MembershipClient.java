// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.distribution;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import net.statemesh.daemon.Backoff;
import net.statemesh.daemon.Daemon;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.Grant;
import net.statemesh.mesh.membership.Membership;
import net.statemesh.mesh.membership.SignedUpdate;
import net.statemesh.mesh.state.Keyring;
import net.statemesh.mesh.state.MeshConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Follows one control machine, and reconnects until it is closed. */
public final class MembershipClient implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MembershipClient.class);
    private static final int MAX_MESSAGE_BYTES = 16 << 20;
    private static final int CONNECT_TIMEOUT_MILLIS = 3_000;
    private static final int HANDSHAKE_TIMEOUT_MILLIS = 15_000;
    /** A connection breaks without notice when a NAT changes its address. */
    private static final Duration MAX_SILENCE = Message.HEARTBEAT.multipliedBy(3);

    private static final Backoff RECONNECT = new Backoff(Duration.ofMillis(250), Duration.ofSeconds(3));

    private final Endpoint server;
    private final MeshConfig config;
    private final Supplier<Keyring> keyring;
    private final MembershipStore store;
    private final Map<String, Location> locations = new ConcurrentHashMap<>();
    private final Daemon daemon;
    private volatile String problem = "the first connection is in progress";
    private volatile List<Endpoint> resolved = List.of();
    private int failures;

    public MembershipClient(Endpoint server, MeshConfig config, Supplier<Keyring> keyring, MembershipStore store) {
        this.server = server;
        this.config = config;
        this.keyring = keyring;
        this.store = store;
        daemon = Daemon.start("mesh-membership-" + server, Set.of(), this::attempt);
    }

    /** Returns why the client is not connected, or nothing if it is. */
    public Optional<String> problem() {
        return Optional.of(problem).filter(text -> !text.isEmpty());
    }

    /** Returns where this control machine last saw a member. */
    public Optional<Location> location(String member) {
        return Optional.ofNullable(locations.get(member));
    }

    /** Returns the addresses that the server's host last resolved to. */
    List<Endpoint> resolved() {
        return resolved;
    }

    private Duration attempt() {
        try (Socket socket = new Socket()) {
            connect(socket);
            follow(ZoneTls.connect(config.zoneKey(), socket));
            return Duration.ZERO;
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            String reason =
                    e instanceof EOFException ? "the server closed the connection" : String.valueOf(e.getMessage());
            if (!reason.equals(problem) && !Thread.currentThread().isInterrupted()) {
                LOG.warn("control={} is not connected: {}", server, reason);
            }
            problem = reason;
            long pauseMillis = RECONNECT.after(++failures).toMillis();
            return Duration.ofMillis(ThreadLocalRandom.current().nextLong(pauseMillis / 2, pauseMillis));
        }
    }

    private void connect(Socket socket) throws IOException {
        try {
            InetAddress[] addresses = InetAddress.getAllByName(server.host());
            resolved = Stream.of(addresses)
                    .map(address -> new Endpoint(address.getHostAddress(), server.port()))
                    .toList();
            socket.connect(
                    new InetSocketAddress(addresses[failures % addresses.length], server.port()),
                    CONNECT_TIMEOUT_MILLIS);
            socket.setSoTimeout(HANDSHAKE_TIMEOUT_MILLIS);
        } catch (UnknownHostException e) {
            throw new IOException("the name " + server.host() + " does not resolve", e);
        } catch (IOException e) {
            throw new IOException(
                    "TCP port " + server.port() + " of " + server.host() + " is not reachable (" + e.getMessage() + ")",
                    e);
        }
    }

    /** Returns when the member has a new key, which it can present only in a new connection. */
    private void follow(SSLSocket socket) throws IOException, GeneralSecurityException {
        Keyring presented = keyring.get();
        // The server's changes build on each other, while the store may advance through another server.
        Membership view = store.current();
        Endpoint local = new Endpoint(socket.getLocalAddress().getHostAddress(), config.port());
        while (presented.newest().equals(keyring.get().newest())) {
            switch (Message.read(socket.getInputStream(), MAX_MESSAGE_BYTES)) {
                case Message.Challenge challenge ->
                    socket.getOutputStream()
                            .write(Message.Hello.answering(challenge, config.name(), view.version(), presented, local)
                                    .frame());
                case Message.Refusal refusal -> throw new IOException(refusal.reason());
                case Message.Hello _ -> throw new IOException("the server sent a message that only members send");
                case Message.Update(SignedUpdate update) -> {
                    view = update.applyTo(view, config.zoneKey());
                    store.offer(view);
                }
                case Message.Locations(Map<String, Location> changed) -> {
                    locations.putAll(changed);
                    if (locations.size() > view.grants().size()) {
                        locations
                                .keySet()
                                .retainAll(
                                        view.grants().stream().map(Grant::name).collect(Collectors.toSet()));
                    }
                    socket.setSoTimeout((int) MAX_SILENCE.toMillis());
                    problem = "";
                    failures = 0;
                }
            }
        }
    }

    @Override
    public void close() {
        daemon.close();
    }
}
