// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.chain;

import java.math.BigInteger;
import java.net.InetAddress;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.contracts.RegistryEntry.Range;

/** Converts between CIDR notation and the registry's address ranges. */
final class AddressRanges {
    private static final int BITS = 128;
    private static final int IPV4_BITS = 32;
    private static final BigInteger IPV4_MAPPED = BigInteger.valueOf(0xffffL << IPV4_BITS);

    private AddressRanges() {}

    static Range parse(String cidr) {
        // The JDK would also accept abbreviations such as 10.1, which means 10.0.0.1.
        if (!cidr.matches("(\\d+(\\.\\d+){3}|\\p{XDigit}*:[\\p{XDigit}:]+)/\\d{1,3}")) {
            throw invalid(cidr);
        }
        int slash = cidr.indexOf('/');
        byte[] address;
        try {
            address = InetAddress.ofLiteral(cidr.substring(0, slash)).getAddress();
        } catch (IllegalArgumentException _) {
            throw invalid(cidr);
        }
        int bits = address.length * Byte.SIZE;
        int hostBits = bits - Integer.parseInt(cidr.substring(slash + 1));
        BigInteger network = new BigInteger(1, address);
        if (hostBits < 0 || !network.shiftRight(hostBits).shiftLeft(hostBits).equals(network)) {
            throw invalid(cidr);
        }
        return new Range(bits == IPV4_BITS ? network.or(IPV4_MAPPED) : network, BITS - hostBits);
    }

    static String text(Range range) {
        String groups = String.format("%032x", range.network()).replaceAll("(.{4})(?!$)", "$1:");
        InetAddress address = InetAddress.ofLiteral(groups);
        return address.getHostAddress().replaceFirst("(:0){2,}$", "::") + "/"
                + (range.prefixBits() - BITS + address.getAddress().length * Byte.SIZE);
    }

    private static StateMeshException invalid(String cidr) {
        return ChainErrors.badValue(
                "--range", cidr, "a network address and its prefix length, such as 10.64.0.0/16 or fd00:1::/48");
    }
}
