// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import net.statemesh.identity.PemFiles;
import picocli.CommandLine.Option;

/** Mixin: how a zone meets the public. An empty value takes a setting away. */
final class EdgeOptions {
    private final Map<String, String> given = new LinkedHashMap<>();

    @Option(
            names = "--udp-ports",
            paramLabel = "FIRST-LAST",
            description = "Ports that UDP entrypoints get theirs from.")
    void udpPorts(String range) {
        given.put("udpPorts", range);
    }

    @Option(
            names = "--dns-port",
            paramLabel = "PORT",
            description = "Where routers answer for the zone's names; the public asks at 53.")
    void dnsPort(String port) {
        given.put("dnsPort", port.isEmpty() ? "0" : port);
    }

    @Option(
            names = "--addresses",
            paramLabel = "IP,…",
            description =
                    "At which the public reaches the routers (default on a cluster: those of nodes with a healthy one).")
    void addresses(String addresses) {
        given.put("addresses", addresses);
    }

    @Option(
            names = "--name-servers",
            paramLabel = "IP,…",
            description = "Addresses of ns1, ns2 and so on of the zone (default: --addresses).")
    void nameServers(String addresses) {
        given.put("nameServers", addresses);
    }

    @Option(
            names = "--acme",
            paramLabel = "URL,…",
            description =
                    "Directories of certificate authorities, to whose terms you agree; the next is asked when one fails.")
    void acme(String directories) {
        given.put("acme", directories);
    }

    @Option(
            names = "--acme-roots",
            paramLabel = "FILE",
            description = "Certificates by which these URLs are trusted (default: Java's).")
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
            description = "The authorities that alone may certify the zone's names: letsencrypt.org.")
    void caa(String domains) {
        given.put("caa", domains);
    }

    @Option(
            names = "--resolver",
            paramLabel = "IP:PORT",
            description = "Is asked about customers' domains (default: the system's).")
    void resolver(String address) {
        given.put("resolver", address);
    }

    @Option(
            names = "--proxy-from",
            paramLabel = "RANGE,…",
            description = "Balancers before the routers, whose connections begin with a PROXY header.")
    void proxyFrom(String ranges) {
        given.put("proxyFrom", ranges);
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
