// SPDX-License-Identifier: Apache-2.0
package net.statemesh.directory;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.machine.Ipv4Range;
import net.statemesh.mesh.membership.WireGuardKey;
import net.statemesh.mesh.membership.ZoneKey;

/**
 * The address and public keys of a zone's gateway, which the zone's owner publishes as an endpoint in the registry.
 *
 * @param port the TCP port of the report, and the UDP port of WireGuard
 */
public record GatewayEndpoint(Ipv4Range address, int port, ZoneKey reportKey, WireGuardKey wireGuardKey) {
    public static final int DEFAULT_PORT = 21_840;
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

    public String authority() {
        return address + ":" + port;
    }

    @Override
    public String toString() {
        return SCHEME + authority() + "?report=" + reportKey + "&wireguard=" + wireGuardKey;
    }
}
