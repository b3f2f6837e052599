// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.trace;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.node.trace.Findings.Basis;

/**
 * A connection as a complaint describes it. Port 0 and an empty destination match anything.
 *
 * @param windowSeconds how far the true time may be from the given one
 */
public record TraceQuery(
        String address, int port, String destination, int destinationPort, long epochMillis, int windowSeconds) {
    public static final int MAX_WINDOW_SECONDS = 3600;

    private static final List<Ipv4Range> PRIVATE = Stream.of(
                    "10.0.0.0/8", "100.64.0.0/10", "172.16.0.0/12", "192.168.0.0/16")
            .map(Ipv4Range::of)
            .toList();

    public TraceQuery {
        if (address == null || destination == null || windowSeconds < 0 || windowSeconds > MAX_WINDOW_SECONDS) {
            throw new IllegalArgumentException(
                    "a query needs addresses, and a window of 0 to " + MAX_WINDOW_SECONDS + " s");
        }
    }

    Segment.Period window() {
        return new Segment.Period(epochMillis - windowSeconds * 1000L, epochMillis + windowSeconds * 1000L);
    }

    /** A router translates a private address again, and may change the port. */
    Optional<Basis> compare(Translation connection) {
        boolean isSamePort = port == 0 || port == connection.port();
        if (destination.isEmpty() ? !isSamePort : !hasDestination(connection)) {
            return Optional.empty();
        }
        Ipv4Range source = Translation.host(connection.address());
        if (source.toString().equals(address)) {
            return isSamePort ? Optional.of(Basis.ADDRESS) : Optional.empty();
        }
        return PRIVATE.stream().anyMatch(range -> range.contains(source))
                ? Optional.of(isSamePort && port != 0 ? Basis.PORT : Basis.DESTINATION)
                : Optional.empty();
    }

    private boolean hasDestination(Translation connection) {
        return (destinationPort == 0 || destinationPort == connection.destinationPort())
                && destination.equals(Translation.host(connection.destination()).toString());
    }
}
