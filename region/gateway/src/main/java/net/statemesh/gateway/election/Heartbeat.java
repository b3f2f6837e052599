// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.election;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * What a candidate tells the others through the mesh, which authenticates it. The gateway's nftables table reads the
 * first two bytes.
 *
 * @param following whether it hears another candidate that is active
 * @param ready whether it has read the zone's permissions, and so can become active
 * @param stable whether it has been healthy for some time
 * @param term that of its election if it is active, and otherwise the highest that it knows
 */
record Heartbeat(boolean active, boolean following, boolean ready, boolean stable, long term) {
    static final int BYTES = 13;
    private static final byte VERSION = 1;

    ByteBuffer encode() {
        ByteBuffer datagram = ByteBuffer.allocate(BYTES).put(VERSION);
        List.of(active, following, ready, stable).forEach(flag -> datagram.put((byte) (flag ? 1 : 0)));
        return datagram.putLong(term).flip();
    }

    static Optional<Heartbeat> decode(ByteBuffer datagram) {
        return datagram.remaining() < BYTES || datagram.get() != VERSION
                ? Optional.empty()
                : Optional.of(new Heartbeat(
                        datagram.get() == 1,
                        datagram.get() == 1,
                        datagram.get() == 1,
                        datagram.get() == 1,
                        datagram.getLong()));
    }
}
