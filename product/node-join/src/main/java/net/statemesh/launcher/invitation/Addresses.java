// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/** Addresses as an invitation may have them. Pure: no name is looked up. */
public final class Addresses {
    private static final Pattern REGISTRY =
            Pattern.compile("([A-Za-z0-9][-A-Za-z0-9.]*|\\[[0-9a-fA-F:]+])(:\\d{1,5})?");

    private Addresses() {}

    /** An address of IPv4 or IPv6, written out. */
    public static Optional<InetAddress> ip(String text) {
        try {
            // Java takes 10.1 for an address, too; Kubernetes does not
            return Optional.of(InetAddress.ofLiteral(text))
                    .filter(address ->
                            text.contains(":") || address.getHostAddress().equals(text));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    /** With one of these schemes, and without a password, which would end up in files that all can read. */
    static Optional<URI> url(String text, String... schemes) {
        try {
            return Optional.of(new URI(text))
                    .filter(url -> Arrays.asList(schemes).contains(url.getScheme())
                            && url.getHost() != null
                            && url.getUserInfo() == null);
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    static boolean isRegistry(String text) {
        return REGISTRY.matcher(text).matches();
    }

    /** Whether it means something else, or nothing, on a machine that is not in the cluster yet. */
    static boolean isLocal(URI url) {
        return url.getHost().matches("(.*\\.)?(localhost|svc|cluster\\.local)")
                || ip(url.getHost())
                        .filter(address -> address.isLoopbackAddress() || address.isAnyLocalAddress())
                        .isPresent();
    }
}
