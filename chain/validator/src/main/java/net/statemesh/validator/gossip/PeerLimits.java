// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.gossip;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a node that is not configured may connect, so that no single party takes all connections. The limits
 * per subnet apply only to public addresses.
 */
final class PeerLimits {
    static final int MAX_PEERS = 64;
    /** The node dials this many peers even if inbound connections have reached {@link #MAX_PEERS}. */
    static final int RESERVED_OUTBOUND = 16;

    static final int INBOUND_PER_SUBNET = 8;
    static final int OUTBOUND_PER_SUBNET = 4;

    record Connection(Origin origin, boolean isInbound) {}

    private PeerLimits() {}

    static boolean mayDial(List<Connection> open) {
        return open.size() < MAX_PEERS
                || open.stream().filter(each -> !each.isInbound).count() < RESERVED_OUTBOUND;
    }

    /** Returns why the connection is refused, or null if it is allowed. */
    static @Nullable String refusal(Connection added, List<Connection> open) {
        if (added.isInbound ? open.size() >= MAX_PEERS : !mayDial(open)) {
            return "this node has " + MAX_PEERS + " peers, which is the limit";
        }
        int limit = added.isInbound ? INBOUND_PER_SUBNET : OUTBOUND_PER_SUBNET;
        long neighbors = open.stream()
                .filter(each -> each.isInbound == added.isInbound
                        && each.origin.subnet().equals(added.origin.subnet()))
                .count();
        return added.origin.isPublic() && neighbors >= limit
                ? "this node has " + limit + (added.isInbound ? " inbound" : " outbound")
                        + " peers in that subnet, which is the limit"
                : null;
    }
}
