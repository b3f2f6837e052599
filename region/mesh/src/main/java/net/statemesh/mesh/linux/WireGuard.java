// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.linux;

import java.io.IOException;
import java.net.DatagramSocket;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.membership.Endpoint;
import net.statemesh.mesh.membership.WireGuardKey;
import net.statemesh.mesh.membership.WireGuardSecret;
import net.statemesh.mesh.path.Link;
import org.jspecify.annotations.Nullable;

/** Reads and changes WireGuard interfaces through {@code wg}, which treats the kernel and wireguard-go alike. */
public final class WireGuard {
    private static final int PEERS_PER_COMMAND = 250;
    private static final int KEEPALIVE_SECONDS = 25;
    private static final int DEVICE_FIELDS = 5;
    private static final int PEER_FIELDS = 9;
    private static final String NONE = "(none)";

    public record Device(String publicKey, int port, Map<WireGuardKey, Session> peers) {}

    /** The state of a peer. {@code handshakeEpochSeconds} is 0 until a handshake has succeeded. */
    public record Session(PeerSettings settings, long handshakeEpochSeconds, long receivedBytes) {}

    /** The settings of a peer. Without an endpoint, WireGuard keeps the one that it has learned. */
    public record PeerSettings(@Nullable Endpoint endpoint, Set<Ipv4Range> allowed, boolean keepalive) {}

    private WireGuard() {}

    /** Returns the mesh's interfaces by name. The format is that of {@code dump} in wg(8). */
    public static Map<String, Device> read() throws IOException {
        return read(Link.PREFIX);
    }

    public static Map<String, Device> read(String prefix) throws IOException {
        Map<String, Device> devices = new HashMap<>();
        Tool.run("wg show all dump")
                .lines()
                .filter(line -> line.startsWith(prefix))
                .forEach(line -> {
                    String[] fields = line.split("\t", -1);
                    Device device = devices.get(fields[0]);
                    if (fields.length == DEVICE_FIELDS) {
                        devices.put(fields[0], new Device(fields[2], Integer.parseInt(fields[3]), new HashMap<>()));
                    } else if (fields.length == PEER_FIELDS && device != null) {
                        device.peers().put(new WireGuardKey(fields[1]), session(fields));
                    }
                });
        return devices;
    }

    private static Session session(String[] fields) {
        Set<Ipv4Range> allowed = Stream.of(fields[4].split(",", -1))
                .flatMap(range -> Ipv4Range.parse(range).stream())
                .collect(Collectors.toSet());
        return new Session(
                new PeerSettings(endpoint(fields[3]), allowed, !fields[8].equals("off")),
                Long.parseLong(fields[5]),
                Long.parseLong(fields[6]));
    }

    /** A peer chooses its source address and port, so an unusable one such as port 0 must not fail the whole read. */
    private static @Nullable Endpoint endpoint(String text) {
        try {
            return text.equals(NONE) ? null : Endpoint.parse(text);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    public static void setKey(String device, WireGuardSecret key) throws IOException {
        Tool.run("wg set " + device + " private-key /dev/stdin", key.encoded());
    }

    public static void listen(String device, int port) throws IOException {
        try {
            // wireguard-go would accept a port that is in use, and then receive nothing.
            new DatagramSocket(port).close();
            Tool.run("wg set " + device + " listen-port " + port);
        } catch (IOException e) {
            throw new IOException(device + " cannot use UDP port " + port + ": " + e.getMessage(), e);
        }
    }

    public static void remove(String device, Collection<WireGuardKey> peers) throws IOException {
        change(device, peers.stream().map(key -> "peer " + key + " remove").toList());
    }

    public static void configure(String device, Map<WireGuardKey, PeerSettings> peers) throws IOException {
        List<String> clauses = new ArrayList<>();
        peers.forEach((key, peer) -> clauses.add("peer %s%s persistent-keepalive %s allowed-ips %s"
                .formatted(
                        key,
                        peer.endpoint == null ? "" : " endpoint " + peer.endpoint,
                        peer.keepalive ? KEEPALIVE_SECONDS : 0,
                        peer.allowed.stream().map(Ipv4Range::toString).collect(Collectors.joining(",")))));
        change(device, clauses);
    }

    private static void change(String device, List<String> clauses) throws IOException {
        for (int from = 0; from < clauses.size(); from += PEERS_PER_COMMAND) {
            Tool.run("wg set " + device + " "
                    + String.join(" ", clauses.subList(from, Math.min(from + PEERS_PER_COMMAND, clauses.size()))));
        }
    }
}
