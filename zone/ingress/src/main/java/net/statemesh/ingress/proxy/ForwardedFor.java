// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress.proxy;

import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.api.route.AddressRange;

/** Reads the client's address from the {@code X-Forwarded-For} header of a trusted proxy. */
final class ForwardedFor {
    private static final int MAX_HOPS = 16;
    private static final Pattern WITH_PORT = Pattern.compile("\\[(.*)](?::\\d+)?|([\\d.]+):\\d+");

    private ForwardedFor() {}

    /**
     * Each proxy appends its peer, so the list is read from the right. The first address that is not a trusted proxy is
     * the client; the client itself may have written everything further left. Reading stops at an entry that is not an
     * address.
     */
    static InetAddress client(String header, InetAddress peer, List<AddressRange> trustedProxies) {
        InetAddress client = peer;
        int end = header.length();
        for (int hops = 0; hops < MAX_HOPS && end > 0 && AddressRange.anyHas(trustedProxies, client); hops++) {
            int comma = header.lastIndexOf(',', end - 1);
            Optional<InetAddress> previous =
                    address(header.substring(comma + 1, end).strip());
            if (previous.isEmpty()) {
                break;
            }
            client = previous.get();
            end = comma;
        }
        return client;
    }

    private static Optional<InetAddress> address(String entry) {
        Matcher withPort = WITH_PORT.matcher(entry);
        String literal = withPort.matches() ? withPort.group(withPort.group(1) == null ? 2 : 1) : entry;
        return literal.contains("/") || literal.contains("%")
                ? Optional.empty()
                : AddressRange.parse(literal).map(AddressRange::first);
    }
}
