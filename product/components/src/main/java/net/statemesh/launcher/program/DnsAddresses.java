// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.program;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import net.statemesh.ingress.RouterConfig;
import net.statemesh.machine.ListenAddress;

/**
 * The addresses of public DNS. A provider may deliver a floating address to any external address of the machine, and the
 * wildcard is not available, because systemd-resolved and cluster DNS use the same port.
 */
final class DnsAddresses {
    /** The zone's tunnels, and bridges that often have their own DNS server. */
    private static final Pattern INTERNAL = Pattern.compile("(smesh|smregion|docker|podman|virbr|lx[cd]br|br-).*");

    private DnsAddresses() {}

    /** Adds the free external addresses. They are found at each start, because a stored one that has gone would stop the router. */
    static RouterConfig addTo(RouterConfig config) throws IOException {
        return new RouterConfig(
                config.kubeconfig(),
                config.httpsListen(),
                config.httpListen(),
                config.plainListen(),
                config.adminListen(),
                config.publicCaCertificate(),
                config.publicCaKey(),
                config.stateDirectory(),
                config.accessLog(),
                config.loops(),
                config.limits(),
                config.http3Listen(),
                extend(config.dnsListen()),
                config.console());
    }

    static List<String> extend(List<String> configured) throws IOException {
        InetSocketAddress first = configured.size() == 1
                ? ListenAddress.parseLiteral(configured.getFirst()).orElse(null)
                : null;
        if (first == null
                || first.getAddress().isAnyLocalAddress()
                || first.getAddress().isLoopbackAddress()) {
            return configured;
        }
        return Stream.concat(
                        configured.stream(),
                        NetworkInterface.networkInterfaces()
                                .filter(link ->
                                        !INTERNAL.matcher(link.getName()).matches())
                                .flatMap(NetworkInterface::inetAddresses)
                                .filter(address -> !address.isLoopbackAddress()
                                        && !address.isLinkLocalAddress()
                                        && !address.equals(first.getAddress()))
                                .filter(address -> isFree(new InetSocketAddress(address, first.getPort())))
                                .map(address -> literal(address) + ":" + first.getPort()))
                .distinct()
                .toList();
    }

    private static String literal(InetAddress address) {
        String text = address.getHostAddress().replaceFirst("%.*", "");
        return text.contains(":") ? "[" + text + "]" : text;
    }

    private static boolean isFree(InetSocketAddress address) {
        try (DatagramSocket _ = new DatagramSocket(address);
                Socket tcp = new Socket()) {
            tcp.setReuseAddress(true);
            tcp.bind(address);
            return true;
        } catch (IOException _) {
            return false;
        }
    }
}
