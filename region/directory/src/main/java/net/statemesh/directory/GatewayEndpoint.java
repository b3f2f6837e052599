// SPDX-License-Identifier: Apache-2.0
package net.statemesh.directory;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.membership.WireGuardKey;
import net.statemesh.mesh.membership.ZoneKey;
import org.jspecify.annotations.Nullable;

/**
 * The address and public keys of a zone's gateway, which the zone's owner publishes as an endpoint in the registry.
 *
 * @param port the TCP port of the report, and the UDP port of WireGuard
 */
public record GatewayEndpoint(Ipv4Range address, int port, ZoneKey reportKey, WireGuardKey wireGuardKey) {
    public static final int DEFAULT_PORT = 21_840;
    /** The most addresses of one zone, which is the registry's limit of endpoints. */
    public static final int MAX_ADDRESSES = 8;

    static final String SCHEME = "statemesh-gateway://";
    private static final int MAX_PORT = 65_535;
    private static final Pattern TEXT =
            Pattern.compile(SCHEME + "([0-9.]+):(\\d{1,5})\\?report=([^&]+)&wireguard=([^&]+)");

    public GatewayEndpoint {
        if (port < 1 || port > MAX_PORT) {
            throw new IllegalArgumentException("the port must be from 1 to " + MAX_PORT);
        }
    }

    /** Returns nothing for an endpoint of another kind, and for a malformed one. */
    static Optional<GatewayEndpoint> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        try {
            return parts.matches()
                    ? Optional.of(new GatewayEndpoint(
                            Ipv4Range.of(parts.group(1)),
                            Integer.parseInt(parts.group(2)),
                            new ZoneKey(parts.group(3)),
                            new WireGuardKey(parts.group(4))))
                    : Optional.empty();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    /** Returns this gateway at another candidate's address. */
    public GatewayEndpoint at(Ipv4Range other) {
        return new GatewayEndpoint(other, port, reportKey, wireGuardKey);
    }

    /** Returns whether the two differ at most in their address. */
    public boolean isSameGateway(GatewayEndpoint other) {
        return equals(other.at(address));
    }

    /** Validates the candidates' addresses in a document. Those of earlier releases have none. */
    public static List<Ipv4Range> checked(@Nullable List<Ipv4Range> addresses) {
        List<Ipv4Range> all = addresses == null ? List.of() : List.copyOf(addresses);
        if (all.size() > MAX_ADDRESSES || all.stream().anyMatch(each -> each.prefix() != Integer.SIZE)) {
            throw new IllegalArgumentException("a gateway must have at most " + MAX_ADDRESSES + " single addresses");
        }
        return all;
    }

    public String authority() {
        return address + ":" + port;
    }

    @Override
    public String toString() {
        return SCHEME + authority() + "?report=" + reportKey + "&wireguard=" + wireGuardKey;
    }
}
