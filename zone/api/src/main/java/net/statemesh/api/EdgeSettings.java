// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import net.statemesh.api.route.AddressRange;
import net.statemesh.machine.DnsNames;
import net.statemesh.machine.ListenAddress;
import org.jspecify.annotations.Nullable;

/**
 * A zone's public network settings, stored with its {@link ZoneSettings}. All are optional. The constructor throws
 * IllegalArgumentException for invalid or inconsistent values.
 *
 * @param udpPorts the range {@code FIRST-LAST} from which UDP entrypoints get ports
 * @param dnsPort the port on which routers serve the zone's DNS; 0 disables it
 * @param addresses the routers' public addresses; defaults to those of nodes with a healthy router
 * @param nameServers the addresses of {@code ns1}, {@code ns2} and so on; defaults to {@code addresses}
 * @param acme ACME directory URLs in order of preference; if empty, the zone's own CA is used
 * @param acmeRoots PEM certificates to trust for those URLs; defaults to the system's
 * @param caa the domains of the only CAs that may issue for the zone's names
 * @param resolver the DNS resolver ({@code address:port}) for verifying custom domains; defaults to the system's
 * @param proxyFrom address ranges of load balancers whose connections begin with a PROXY header
 * @param acmeContact the email address of the zone's ACME accounts
 * @param acmeProfile the certificate profile to request, such as {@code shortlived}; defaults to the CA's
 * @param trustedProxies address ranges of CDNs and HTTP proxies whose X-Forwarded-For header names the client
 * @param tcpPorts the range {@code FIRST-LAST} from which RawTCP entrypoints get ports
 */
@JsonInclude(JsonInclude.Include.NON_DEFAULT)
@JsonIgnoreProperties(ignoreUnknown = true)
public record EdgeSettings(
        String udpPorts,
        @JsonSetter(nulls = Nulls.AS_EMPTY) int dnsPort,
        List<String> addresses,
        List<String> nameServers,
        List<String> acme,
        String acmeRoots,
        List<String> caa,
        String resolver,
        List<String> proxyFrom,
        String acmeContact,
        String acmeProfile,
        List<String> trustedProxies,
        String tcpPorts) {
    /** The size limit of a port range. On Kubernetes, each port needs an entry in the router pod's spec. */
    public static final int MAX_UDP_PORTS = 1000;

    /** The lowest port that a range may include. Lower ports are reserved for the routers. */
    public static final int FIRST_FREE_PORT = 10_000;

    private static final int MAX_PORT = 65_535;
    private static final Pattern RANGE = Pattern.compile("(\\d{1,5})-(\\d{1,5})");

    public static final EdgeSettings NONE = from(Map.of());

    public EdgeSettings {
        udpPorts = checkedRange("udpPorts", udpPorts);
        tcpPorts = checkedRange("tcpPorts", tcpPorts);
        acmeRoots = Objects.requireNonNullElse(acmeRoots, "");
        resolver = Objects.requireNonNullElse(resolver, "");
        addresses = checked("addresses", addresses, "IP addresses", EdgeSettings::isAddress);
        nameServers = checked("nameServers", nameServers, "IP addresses", EdgeSettings::isAddress);
        acme = checked(
                "acme", acme, "https URLs of ACME directories", url -> url.matches("https://[-\\w.:]+(/[-\\w./%~]*)?"));
        caa = checked("caa", caa, "domains such as letsencrypt.org", DnsNames::isName);
        proxyFrom = checked(
                "proxyFrom",
                proxyFrom,
                "addresses or ranges",
                range -> AddressRange.parse(range).isPresent());
        trustedProxies = checked(
                "trustedProxies",
                trustedProxies,
                "addresses or ranges",
                range -> AddressRange.parse(range).isPresent());
        require(dnsPort >= 0 && dnsPort <= MAX_PORT, "dnsPort must be from 1 to 65535, or 0 for none: " + dnsPort);
        require(
                resolver.isEmpty()
                        || (resolver.matches("[0-9a-f.:\\[\\]]+")
                                && ListenAddress.parse(resolver).isPresent()),
                "resolver must be an address and a port, like 192.0.2.53:53: " + resolver);
        require(
                dnsPort == 0 || !nameServers.isEmpty() || !addresses.isEmpty(),
                "dnsPort needs nameServers: the addresses of routers that the parent domain names as its servers");
        require(acme.isEmpty() || dnsPort != 0, "acme needs dnsPort: CAs query the zone's own name servers");
        acmeContact = Objects.requireNonNullElse(acmeContact, "");
        acmeProfile = Objects.requireNonNullElse(acmeProfile, "");
        require(
                acmeContact.matches("([-+.\\w]{1,64}@[-.\\w]{1,253})?"),
                "acmeContact must be one email address, like ops@example.net: " + acmeContact);
        require(
                acmeProfile.matches("[-.\\w]{0,64}"),
                "acmeProfile must be a profile name, like shortlived: " + acmeProfile);
    }

    /** Settings without TCP ports. */
    public EdgeSettings(
            String udpPorts,
            int dnsPort,
            List<String> addresses,
            List<String> nameServers,
            List<String> acme,
            String acmeRoots,
            List<String> caa,
            String resolver,
            List<String> proxyFrom,
            String acmeContact,
            String acmeProfile,
            List<String> trustedProxies) {
        this(
                udpPorts,
                dnsPort,
                addresses,
                nameServers,
                acme,
                acmeRoots,
                caa,
                resolver,
                proxyFrom,
                acmeContact,
                acmeProfile,
                trustedProxies,
                "");
    }

    /** Settings without an ACME contact, an ACME profile or trusted proxies. */
    public EdgeSettings(
            String udpPorts,
            int dnsPort,
            List<String> addresses,
            List<String> nameServers,
            List<String> acme,
            String acmeRoots,
            List<String> caa,
            String resolver,
            List<String> proxyFrom) {
        this(udpPorts, dnsPort, addresses, nameServers, acme, acmeRoots, caa, resolver, proxyFrom, "", "", List.of());
    }

    /** Parses the data of the zone's ConfigMap. */
    public static EdgeSettings from(Map<String, String> data) {
        String dnsPort = data.getOrDefault("dnsPort", "0");
        require(dnsPort.matches("\\d{1,5}"), "dnsPort must be a number: " + dnsPort);
        return new EdgeSettings(
                data.getOrDefault("udpPorts", ""),
                Integer.parseInt(dnsPort),
                items(data, "addresses"),
                items(data, "nameServers"),
                items(data, "acme"),
                data.getOrDefault("acmeRoots", ""),
                items(data, "caa"),
                data.getOrDefault("resolver", ""),
                items(data, "proxyFrom"),
                data.getOrDefault("acmeContact", ""),
                data.getOrDefault("acmeProfile", ""),
                items(data, "trustedProxies"),
                data.getOrDefault("tcpPorts", ""));
    }

    /** Returns the ConfigMap data, omitting unset values. */
    public Map<String, String> toData() {
        Map<String, String> data = new LinkedHashMap<>();
        data.put("udpPorts", udpPorts);
        data.put("dnsPort", dnsPort == 0 ? "" : Integer.toString(dnsPort));
        data.put("addresses", String.join(",", addresses));
        data.put("nameServers", String.join(",", nameServers));
        data.put("acme", String.join(",", acme));
        data.put("acmeRoots", acmeRoots);
        data.put("caa", String.join(",", caa));
        data.put("resolver", resolver);
        data.put("proxyFrom", String.join(",", proxyFrom));
        data.put("acmeContact", acmeContact);
        data.put("acmeProfile", acmeProfile);
        data.put("trustedProxies", String.join(",", trustedProxies));
        data.put("tcpPorts", tcpPorts);
        data.values().removeIf(String::isEmpty);
        return data;
    }

    public List<Integer> everyUdpPort() {
        return ports(udpPorts);
    }

    public List<Integer> everyTcpPort() {
        return ports(tcpPorts);
    }

    public List<String> nameServerAddresses() {
        return nameServers.isEmpty() ? addresses : nameServers;
    }

    private static String checkedRange(String key, @Nullable String given) {
        String range = Objects.requireNonNullElse(given, "");
        require(
                range.isEmpty() || !ports(range).isEmpty(),
                key + " must be a range like 20000-20099, from " + FIRST_FREE_PORT + " up, with " + MAX_UDP_PORTS
                        + " ports at most: " + range);
        return range;
    }

    private static List<Integer> ports(String range) {
        Matcher ends = RANGE.matcher(range);
        if (!ends.matches()) {
            return List.of();
        }
        int first = Integer.parseInt(ends.group(1));
        int last = Integer.parseInt(ends.group(2));
        return first < FIRST_FREE_PORT || last > MAX_PORT || last - first >= MAX_UDP_PORTS
                ? List.of()
                : IntStream.rangeClosed(first, last).boxed().toList();
    }

    private static List<String> items(Map<String, String> data, String key) {
        String text = data.getOrDefault(key, "");
        return text.isEmpty() ? List.of() : List.of(text.split(",", -1));
    }

    private static boolean isAddress(String text) {
        return !text.contains("/") && AddressRange.parse(text).isPresent();
    }

    private static List<String> checked(
            String key, @Nullable List<String> items, String accepted, Predicate<String> isAccepted) {
        List<String> all = items == null ? List.of() : List.copyOf(items);
        all.forEach(item -> require(isAccepted.test(item), key + " must be " + accepted + ": " + item));
        return all;
    }

    private static void require(boolean holds, String complaint) {
        if (!holds) {
            throw new IllegalArgumentException(complaint);
        }
    }
}
