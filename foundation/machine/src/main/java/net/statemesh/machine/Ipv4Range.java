// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A range of IPv4 addresses (RFC 4632). Only the parsers validate; the constructor checks nothing.
 *
 * @param first the lowest address, as an unsigned number without host bits
 * @param prefix the prefix length, 0 to 32
 */
public record Ipv4Range(int first, int prefix) {
    private static final int BITS = 32;
    private static final Pattern TEXT =
            Pattern.compile("(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})\\.(\\d{1,3})(?:/(\\d{1,2}))?");

    /** Parses {@code 10.64.1.0/24} or a single address. Throws if the text is invalid or has host bits set. */
    public static Ipv4Range of(String text) {
        return parse(text).orElseThrow(() -> new IllegalArgumentException("not an IPv4 address or range: " + text));
    }

    /** Like {@link #of}, but returns empty instead of throwing. */
    public static Optional<Ipv4Range> parse(String text) {
        return read(text).filter(read -> (read.first & ~read.mask()) == 0);
    }

    /** Parses an address such as {@code 10.64.1.7/24} and returns its network, or empty if it is invalid. */
    public static Optional<Ipv4Range> around(String text) {
        return read(text).map(read -> new Ipv4Range(read.first & read.mask(), read.prefix));
    }

    private static Optional<Ipv4Range> read(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int address = 0;
        for (int part = 1; part <= 4; part++) {
            int value = Integer.parseInt(parts.group(part));
            if (value > 255) {
                return Optional.empty();
            }
            address = (address << 8) | value;
        }
        int prefix = parts.group(5) == null ? BITS : Integer.parseInt(parts.group(5));
        return prefix > BITS ? Optional.empty() : Optional.of(new Ipv4Range(address, prefix));
    }

    /** Returns the enclosing range with this prefix length, unless this range is already larger. */
    public Ipv4Range widened(int shorterPrefix) {
        int wide = Math.min(prefix, shorterPrefix);
        return new Ipv4Range(first & mask(wide), wide);
    }

    public boolean contains(Ipv4Range other) {
        return other.prefix >= prefix && (other.first & mask()) == first;
    }

    public boolean overlaps(Ipv4Range other) {
        return contains(other) || other.contains(this);
    }

    /** Subtracts other ranges, and returns the fewest ranges that cover the rest. */
    public List<Ipv4Range> without(List<Ipv4Range> others) {
        if (others.stream().anyMatch(other -> other.contains(this))) {
            return List.of();
        }
        if (others.stream().noneMatch(this::contains)) {
            return List.of(this);
        }
        List<Ipv4Range> left = new ArrayList<>(new Ipv4Range(first, prefix + 1).without(others));
        left.addAll(new Ipv4Range(first | 1 << (BITS - prefix - 1), prefix + 1).without(others));
        return List.copyOf(left);
    }

    /** Returns the netmask. */
    public int mask() {
        return mask(prefix);
    }

    private static int mask(int prefix) {
        return prefix == 0 ? 0 : -1 << (BITS - prefix);
    }

    /** Returns CIDR notation, without the prefix for a single address. */
    @Override
    public String toString() {
        String address =
                (first >>> 24) + "." + (first >>> 16 & 0xff) + "." + (first >>> 8 & 0xff) + "." + (first & 0xff);
        return prefix == BITS ? address : address + "/" + prefix;
    }
}
