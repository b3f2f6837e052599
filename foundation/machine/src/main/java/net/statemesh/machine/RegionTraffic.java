// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machine;

/**
 * How the kernel recognizes traffic between zones. The datapath, the mesh and the gateway must agree on these values.
 */
public final class RegionTraffic {
    /**
     * The packet mark that {@code region.h} sets. It is also the number of the routing rule and table that lead to the
     * gateway.
     */
    public static final int MARK = 2_190;

    /** The name of a gateway's WireGuard interface starts with this. */
    public static final String INTERFACE_PREFIX = "smregion";

    /** The mesh port from which gateway candidates send heartbeats and announcements, and at which they share state. */
    public static final int CANDIDATE_PORT = 21_842;

    private RegionTraffic() {}
}
