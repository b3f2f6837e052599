// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.path;

import net.statemesh.mesh.membership.Grant;
import org.jspecify.annotations.Nullable;

/**
 * One WireGuard interface. WireGuard ties each source address to one peer of an interface, so every path needs its own
 * interface if a member is to accept packets on all paths at once.
 *
 * @param slot 0 for the direct interface
 * @param relay the control machine that forwards this interface's packets, which may be this machine
 */
public record Link(int slot, @Nullable Grant relay) {
    public static final String PREFIX = "smesh";
    public static final int SLOTS = 7;
    /** The interface on which a control machine relays for others. */
    public static final int RELAY_SLOT = 1;

    public static final Link DIRECT = new Link(0, null);

    /**
     * Probes are sent to this port. They leave from this port plus the slot, and a routing rule maps that to the
     * interface.
     */
    public static final int PROBE_PORT = 21_830;

    public static String device(int slot) {
        return PREFIX + slot;
    }

    public String device() {
        return device(slot);
    }

    /** Identifies the path on both of its ends, whose slots may differ. */
    public int pathId() {
        return relay == null ? 0 : relay.address().first();
    }
}
