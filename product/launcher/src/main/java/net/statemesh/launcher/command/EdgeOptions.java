// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import net.statemesh.identity.PemFiles;
import picocli.CommandLine.Option;

/** Options for public access to a zone. An empty value removes a setting. */
final class EdgeOptions {
    private final Map<String, String> given = new LinkedHashMap<>();

    @Option(
            names = "--udp-ports",
            paramLabel = "FIRST-LAST",
            description = "Port range from which UDP entrypoints are allocated.")
    void udpPorts(String range) {
        given.put("udpPorts", range);
    }

    @Option(
            names = "--tcp-ports",
            paramLabel = "FIRST-LAST",
            description = "Port range from which RawTCP entrypoints are allocated.")
    void tcpPorts(String range) {
        given.put("tcpPorts", range);
    }

    @Option(
            names = "--dns-port",
            paramLabel = "PORT",
            description = "Port on which routers serve the zone's DNS records. Public resolvers use port 53.")
    void dnsPort(String port) {
        given.put("dnsPort", port.isEmpty() ? "0" : port);
    }

    @Option(
            names = "--addresses",
            paramLabel = "IP,…",
            description =
                    "Public IP addresses of the routers (default on a cluster: the addresses of nodes with a healthy router).")
    void addresses(String addresses) {
        given.put("addresses", addresses);
    }

    @Option(
            names = "--name-servers",
            paramLabel = "IP,…",
            description = "IP addresses of the zone's name servers ns1, ns2 and so on (default: --addresses).")
    void nameServers(String addresses) {
        given.put("nameServers", addresses);
    }

    @Option(
            names = "--acme",
            paramLabel = "URL,…",
            description = "ACME directory URLs, tried in order. Setting this accepts the terms of service of each CA.")
    void acme(String directories) {
        given.put("acme", directories);
    }

    @Option(
            names = "--acme-roots",
            paramLabel = "FILE",
            description = "CA certificates for connecting to the ACME directories (default: Java's trust store).")
    void acmeRoots(String file) {
        given.put("acmeRoots", file);
    }

    @Option(
            names = "--acme-contact",
            paramLabel = "EMAIL",
            description = "Email address that the CA may use to contact you.")
    void acmeContact(String email) {
        given.put("acmeContact", email);
    }

    @Option(
            names = "--acme-profile",
            paramLabel = "NAME",
            description = "Certificate profile to request, such as shortlived (default: the CA's).")
    void acmeProfile(String profile) {
        given.put("acmeProfile", profile);
    }

    @Option(
            names = "--caa",
            paramLabel = "DOMAIN,…",
            description =
                    "CAA record values: the only CAs that may issue certificates for the zone, such as letsencrypt.org.")
    void caa(String domains) {
        given.put("caa", domains);
    }

    @Option(
            names = "--resolver",
            paramLabel = "IP:PORT",
            description = "DNS resolver for verifying custom domains (default: system resolver).")
    void resolver(String address) {
        given.put("resolver", address);
    }

    @Option(
            names = "--proxy-from",
            paramLabel = "RANGE,…",
            description = "Address ranges of load balancers that send the PROXY protocol.")
    void proxyFrom(String ranges) {
        given.put("proxyFrom", ranges);
    }

    @Option(
            names = "--trusted-proxies",
            paramLabel = "RANGE,…",
            description =
                    "Address ranges of CDNs and HTTP proxies. Routers take the client address for rules and logs from their X-Forwarded-For header.")
    void trustedProxies(String ranges) {
        given.put("trustedProxies", ranges);
    }

    /** By the keys of {@link EdgeSettings}. */
    Map<String, String> given() {
        Map<String, String> data = new LinkedHashMap<>(given);
        data.replaceAll((key, value) -> key.equals("acmeRoots") && !value.isEmpty()
                ? PemFiles.text(PemFiles.readCertificates(Path.of(value)))
                : value.replace(" ", ""));
        return data;
    }
}
