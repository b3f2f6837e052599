// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api;

import java.util.Locale;

/** The host names of a zone whose domain is below {@code localhost}. Pure. */
public final class LocalNames {
    /**
     * The address at which pods reach the router of such a zone. It lies outside the zone and outside private networks,
     * so that pods are subject to all rules for the Internet. The zone's host translates it. RFC 5737 reserves it, so no
     * other server has it.
     */
    public static final String ROUTER_ADDRESS = "198.51.100.254";

    private LocalNames() {}

    /** Whether a domain or a host name always means the machine that resolves it (RFC 6761, section 6.3). */
    public static boolean isLocal(String name) {
        return ("." + name.toLowerCase(Locale.ROOT)).endsWith(".localhost");
    }
}
