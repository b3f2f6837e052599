// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.membership;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.machine.DnsNames;

/** A host and port outside the tunnel. The host is an IP address or a DNS name. */
public record Endpoint(String host, int port) {
    private static final int MAX_PORT = 65_535;
    private static final Pattern TEXT = Pattern.compile("(?:\\[([^]]+)]|([^:]+)):(\\d{1,5})");

    public Endpoint {
        // A scoped IPv6 address could parse on a control machine and fail on the members that receive it.
        if (host == null || host.contains("%") || (literal(host).isEmpty() && !DnsNames.isName(host))) {
            throw new IllegalArgumentException(
                    "the endpoint's host '" + host + "' must be an IP address or a DNS name");
        }
        if (port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException("the endpoint's port " + port + " must be between 1 and 65535");
        }
        host = literal(host).map(InetAddress::getHostAddress).orElse(host);
    }

    /** Reads {@code HOST:PORT}, with an IPv6 address in brackets. */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static Endpoint parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("the endpoint '" + text + "' must have the form HOST:PORT");
        }
        return new Endpoint(parts.group(1) == null ? parts.group(2) : parts.group(1), Integer.parseInt(parts.group(3)));
    }

    /** Returns the address, or nothing if the host is a name. It makes no DNS query. */
    public Optional<InetAddress> address() {
        return literal(host);
    }

    private static Optional<InetAddress> literal(String host) {
        try {
            return Optional.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    @JsonValue
    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
