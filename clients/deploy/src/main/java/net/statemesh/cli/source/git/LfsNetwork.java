// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.source.git;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.function.Function;
import net.statemesh.machine.AddressScope;

/**
 * Decides which addresses a repository can make the Git LFS client connect to, and through which proxy.
 * {@link LfsServer} does not check the server of the address that the user gave. The client resolves a name again when
 * it connects, so only the certificate check of HTTPS protects against DNS rebinding.
 *
 * @param resolver returns the addresses of a host, or none if it is not known
 */
record LfsNetwork(ProxyVariables proxies, Function<String, List<InetAddress>> resolver) {
    static LfsNetwork ofThisMachine() {
        return new LfsNetwork(new ProxyVariables(System.getenv()), LfsNetwork::resolve);
    }

    /** Whether a repository is on this machine or has only private addresses. */
    boolean isPrivate(String url) {
        if (url.matches("file://.*|[^:]*|\\.{0,2}/.*")) {
            return true;
        }
        List<InetAddress> addresses =
                resolver.apply(url.replaceFirst("^(?:\\w+://)?(?:[^/]*@)?(\\[[^]]*]|[^/:]*).*", "$1"));
        return !addresses.isEmpty()
                && addresses.stream().allMatch(address -> AddressScope.of(address) == AddressScope.PRIVATE);
    }

    /** Throws unless the client may request this URL. Behind a proxy, often only the proxy can resolve a name. */
    void requireAllowed(URI uri, boolean allowsPrivate) throws IOException {
        List<InetAddress> addresses = resolver.apply(uri.getHost());
        if (addresses.isEmpty()
                && (proxies.proxyOf(uri).equals(Proxy.NO_PROXY) || !"https".equalsIgnoreCase(uri.getScheme()))) {
            throw new IOException("the name " + uri.getHost() + " does not resolve");
        }
        for (InetAddress address : addresses) {
            if (!AddressScope.of(address).isAllowed(allowsPrivate)) {
                throw new IOException(uri.getHost() + " has the address " + address.getHostAddress()
                        + ", but this repository can name only public "
                        + (allowsPrivate ? "and private " : "") + "addresses");
            }
        }
    }

    private static List<InetAddress> resolve(String host) {
        try {
            return List.of(InetAddress.getAllByName(host));
        } catch (UnknownHostException _) {
            return List.of();
        }
    }
}
