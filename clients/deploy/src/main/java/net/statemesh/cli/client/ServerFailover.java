// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.client;

import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.machine.TcpProbe;

/**
 * Tries the other IPv4 addresses of an API server's name when the first is down, as kubectl does. The JDK's HTTP client
 * tries only the first. It applies only to an HTTPS URL with a port and no proxy. The address is chosen once, when an
 * {@link ApiClient} is created.
 */
final class ServerFailover {
    private ServerFailover() {}

    static Kubeconfig apply(Kubeconfig who) {
        URI server = who.server();
        if (who.route().proxy() != null || !"https".equals(server.getScheme()) || server.getPort() < 0) {
            return who;
        }
        try {
            return among(
                    who,
                    Stream.of(InetAddress.getAllByName(server.getHost()))
                            .filter(Inet4Address.class::isInstance)
                            .map(InetAddress::getHostAddress)
                            .toList());
        } catch (UnknownHostException _) {
            return who; // The first request reports it.
        }
    }

    /** The certificate is still verified against the name. */
    static Kubeconfig among(Kubeconfig who, List<String> addresses) {
        if (addresses.isEmpty()) {
            return who;
        }
        URI server = who.server();
        String chosen = TcpProbe.choose(addresses, server.getPort());
        return chosen.equals(addresses.getFirst())
                ? who
                : new Kubeconfig(
                        URI.create("https://" + chosen + ":" + server.getPort() + server.getRawPath()),
                        who.user(),
                        who.authorityPem(),
                        who.certificatePem(),
                        who.keyPem(),
                        who.token(),
                        new Kubeconfig.Route(
                                who.route().verified(),
                                Objects.requireNonNullElse(who.route().tlsName(), server.getHost()),
                                null));
    }
}
