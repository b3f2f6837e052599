// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.cel;

import static net.statemesh.kube.embedded.cel.Functions.STRING;

import com.google.common.net.InetAddresses;
import dev.cel.common.types.SimpleType;
import java.math.BigInteger;
import java.net.InetAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.kube.embedded.cel.Functions.Operand;
import net.statemesh.kube.embedded.schema.StringFormats;

/** Kubernetes' IP address and CIDR libraries. As there, zones and IPv4-mapped IPv6 addresses are invalid. */
final class NetworkFunctions {
    private static final Operand<InetAddress> IP = Operand.opaque("net.IP", InetAddress.class);
    private static final Operand<Cidr> CIDR = Operand.opaque("net.CIDR", Cidr.class);
    private static final Pattern CIDR_TEXT = Pattern.compile("([^/]+)/(0|[1-9]\\d{0,2})");
    private static final int IPV4_BITS = 32;
    private static final InetAddress BROADCAST = InetAddress.ofLiteral("255.255.255.255");

    private record Cidr(InetAddress address, int prefix) {
        Cidr masked() {
            int hostBits = bits(address) - prefix;
            BigInteger network =
                    InetAddresses.toBigInteger(address).shiftRight(hostBits).shiftLeft(hostBits);
            return new Cidr(
                    bits(address) == IPV4_BITS
                            ? InetAddresses.fromIPv4BigInteger(network)
                            : InetAddresses.fromIPv6BigInteger(network),
                    prefix);
        }

        boolean containsAddress(InetAddress other) {
            return contains(new Cidr(other, bits(other)));
        }

        boolean contains(Cidr other) {
            return bits(address) == bits(other.address)
                    && other.prefix >= prefix
                    && new Cidr(other.address, prefix).masked().equals(masked());
        }
    }

    private NetworkFunctions() {}

    static void addTo(Functions functions) {
        functions.parser("ip", "isIP", IP, NetworkFunctions::ip);
        functions.global(
                "ip.isCanonical",
                STRING,
                SimpleType.BOOL,
                text -> InetAddresses.toAddrString(valid(ip(text), text)).equals(text));
        functions.global("string", IP, SimpleType.STRING, InetAddresses::toAddrString);
        functions.member("family", IP, SimpleType.INT, ip -> bits(ip) == IPV4_BITS ? 4L : 6L);
        functions.member("isUnspecified", IP, SimpleType.BOOL, InetAddress::isAnyLocalAddress);
        functions.member("isLoopback", IP, SimpleType.BOOL, InetAddress::isLoopbackAddress);
        functions.member("isLinkLocalMulticast", IP, SimpleType.BOOL, InetAddress::isMCLinkLocal);
        functions.member("isLinkLocalUnicast", IP, SimpleType.BOOL, InetAddress::isLinkLocalAddress);
        functions.member(
                "isGlobalUnicast",
                IP,
                SimpleType.BOOL,
                ip -> !(ip.isAnyLocalAddress()
                        || ip.isLoopbackAddress()
                        || ip.isMulticastAddress()
                        || ip.isLinkLocalAddress()
                        || ip.equals(BROADCAST)));

        functions.parser("cidr", "isCIDR", CIDR, NetworkFunctions::cidr);
        functions.global(
                "string",
                CIDR,
                SimpleType.STRING,
                cidr -> InetAddresses.toAddrString(cidr.address()) + "/" + cidr.prefix());
        functions.member("ip", CIDR, IP.cel(), Cidr::address);
        functions.member("prefixLength", CIDR, SimpleType.INT, cidr -> (long) cidr.prefix());
        functions.member("masked", CIDR, CIDR.cel(), Cidr::masked);
        functions.member("containsIP", CIDR, IP, SimpleType.BOOL, Cidr::containsAddress);
        functions.member(
                "containsIP",
                CIDR,
                STRING,
                SimpleType.BOOL,
                (cidr, text) -> cidr.containsAddress(valid(ip(text), text)));
        functions.member("containsCIDR", CIDR, CIDR, SimpleType.BOOL, Cidr::contains);
        functions.member(
                "containsCIDR", CIDR, STRING, SimpleType.BOOL, (cidr, text) -> cidr.contains(valid(cidr(text), text)));
    }

    private static Optional<InetAddress> ip(String text) {
        return StringFormats.address(text).filter(address -> text.contains(":") != (bits(address) == IPV4_BITS));
    }

    private static Optional<Cidr> cidr(String text) {
        Matcher parts = CIDR_TEXT.matcher(text);
        return parts.matches()
                ? ip(parts.group(1))
                        .map(address -> new Cidr(address, Integer.parseInt(parts.group(2))))
                        .filter(cidr -> cidr.prefix() <= bits(cidr.address()))
                : Optional.empty();
    }

    private static <T> T valid(Optional<T> parsed, String text) {
        return parsed.orElseThrow(() -> new IllegalArgumentException('"' + text + "\" is not a valid network address"));
    }

    private static int bits(InetAddress address) {
        return address.getAddress().length * Byte.SIZE;
    }
}
