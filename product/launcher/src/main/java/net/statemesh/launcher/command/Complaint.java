// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.net.InetSocketAddress;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.status.MeshStatus;
import net.statemesh.mesh.status.PeerStatus;
import net.statemesh.node.trace.TraceQuery;
import org.jspecify.annotations.Nullable;

/** Turns the arguments of {@code abuse trace} into a query, and selects the machines that may see it. */
final class Complaint {
    private static final Pattern ENDPOINT = Pattern.compile("([0-9.]+)(?::([1-9][0-9]{0,4}))?");
    private static final int MAX_PORT = 65_535;

    private Complaint() {}

    static TraceQuery query(String source, String time, @Nullable String destination, int windowSeconds, Instant now) {
        InetSocketAddress from = endpoint("ADDRESS:PORT", source);
        InetSocketAddress to =
                destination == null ? InetSocketAddress.createUnresolved("", 0) : endpoint("--to", destination);
        if (from.getPort() == 0 && destination == null) {
            throw invalid("ADDRESS:PORT", source, "an address with a port, or an address together with --to");
        }
        if (windowSeconds < 0 || windowSeconds > TraceQuery.MAX_WINDOW_SECONDS) {
            throw invalid("--window", windowSeconds, "0 to " + TraceQuery.MAX_WINDOW_SECONDS + " seconds");
        }
        return new TraceQuery(
                from.getHostString(),
                from.getPort(),
                to.getHostString(),
                to.getPort(),
                time(time, now).toEpochMilli(),
                windowSeconds);
    }

    /**
     * Returns the mesh addresses, by name, of the machines whose tunnels come from the address if one is a node, and
     * otherwise those of the zone's own machines. Other operators neither see the complaint nor can claim it.
     */
    static Map<String, String> machinesAt(String address, MeshStatus mesh, Ipv4Range control) {
        Predicate<String> isOwn = meshAddress -> control.contains(Ipv4Range.of(meshAddress));
        Map<String, String> seen = mesh.peers().stream()
                .filter(peer -> peer.paths().stream()
                        .anyMatch(path -> path.relay().isEmpty()
                                && path.handshakeEpochSeconds() > 0
                                && path.endpoint().startsWith(address + ":")))
                .collect(Collectors.toMap(PeerStatus::name, PeerStatus::address));
        if (!seen.values().stream().allMatch(isOwn)) {
            return seen;
        }
        Map<String, String> gateways = allMachines(mesh);
        gateways.values().removeIf(isOwn.negate());
        return gateways;
    }

    static Map<String, String> allMachines(MeshStatus mesh) {
        Map<String, String> all = new TreeMap<>(Map.of(mesh.name(), mesh.address()));
        mesh.peers().forEach(peer -> all.put(peer.name(), peer.address()));
        return all;
    }

    private static InetSocketAddress endpoint(String field, String text) {
        Matcher parts = ENDPOINT.matcher(text);
        Optional<Ipv4Range> address = parts.matches() ? Ipv4Range.parse(parts.group(1)) : Optional.empty();
        int port = address.isEmpty() || parts.group(2) == null ? 0 : Integer.parseInt(parts.group(2));
        if (address.isEmpty() || port > MAX_PORT) {
            throw invalid(field, text, "an IPv4 address and a port from 1 to 65535, such as 203.0.113.7:41234");
        }
        return InetSocketAddress.createUnresolved(address.get().toString(), port);
    }

    private static Instant time(String text, Instant now) {
        try {
            Instant time = OffsetDateTime.parse(text.replaceFirst(" ", "T")).toInstant();
            if (time.isAfter(now) || time.isBefore(Instant.EPOCH)) {
                throw invalid("TIME", text, "a time from 1970 until now, which is " + now);
            }
            return time;
        } catch (DateTimeException _) {
            throw invalid(
                    "TIME", text, "a time with its offset, such as 2026-05-04T13:07:21Z or 2026-05-04T15:07:21+02:00");
        }
    }

    static StateMeshException invalid(String field, Object value, String accepted) {
        return new StateMeshException(
                CliErrors.USAGE,
                field + " cannot be '" + value + "'.",
                List.of("accepted: " + accepted),
                List.of("statemesh abuse trace --help"));
    }
}
