// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses listen addresses such as {@code 127.0.0.1:8545} and {@code [::1]:8545}. */
public final class ListenAddress {
    private static final Pattern FORM = Pattern.compile("\\[?([^\\[\\]/@]+)]?:(\\d{1,5})");
    private static final Pattern LITERAL_FORM = Pattern.compile("(\\[.+]|[^:\\[\\]]+):\\d+");
    private static final int MAX_PORT = 65_535;

    private ListenAddress() {}

    /** Also accepts a host name, whose lookup blocks. An unknown name yields an unresolved address. */
    public static Optional<InetSocketAddress> parse(String text) {
        return parse(text, InetSocketAddress::new);
    }

    /** Accepts only a literal address, which must be in brackets if it is IPv6. It never blocks. */
    public static Optional<InetSocketAddress> parseLiteral(String text) {
        try {
            return LITERAL_FORM.matcher(text).matches()
                    ? parse(text, (host, port) -> new InetSocketAddress(InetAddress.ofLiteral(host), port))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static Optional<InetSocketAddress> parse(
            String text, BiFunction<String, Integer, InetSocketAddress> address) {
        Matcher parts = FORM.matcher(text);
        return parts.matches() && Integer.parseInt(parts.group(2)) <= MAX_PORT
                ? Optional.of(address.apply(parts.group(1), Integer.parseInt(parts.group(2))))
                : Optional.empty();
    }
}
