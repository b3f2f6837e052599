// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of another node.
 *
 * @param id the ID of its {@link NodeKey}; a connection with another key is rejected
 */
public record PeerAddress(String id, String host, int port) {
    private static final Pattern FORM = Pattern.compile("([0-9a-f]{64})@\\[?([^\\[\\]@/]+)]?:([1-9]\\d{0,4})");
    private static final int MAX_PORT = 65_535;

    /**
     * Parses {@code ID@HOST:PORT}.
     *
     * @throws IllegalArgumentException with a message that gives the accepted form
     */
    public static PeerAddress of(String text) {
        Matcher parts = FORM.matcher(text.strip());
        if (!parts.matches() || Integer.parseInt(parts.group(3)) > MAX_PORT) {
            throw new IllegalArgumentException(
                    "'" + text
                            + "' is not a peer address; it must be ID@HOST:PORT, as `statemesh chain status` shows it for that node");
        }
        return new PeerAddress(parts.group(1), parts.group(2), Integer.parseInt(parts.group(3)));
    }

    InetSocketAddress socket() {
        return new InetSocketAddress(host, port);
    }

    @Override
    public String toString() {
        return id + "@" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
