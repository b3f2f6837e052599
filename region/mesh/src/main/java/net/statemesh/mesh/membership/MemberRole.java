// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.membership;

/** What the zone trusts a member with. */
public enum MemberRole {
    /**
     * A machine of the zone's owner. It distributes the membership, and the six with the lowest addresses relay
     * packets.
     */
    CONTROL,
    /** An operator's machine, or an edge machine. It may send only from its own address and pod range. */
    NODE
}
