// SPDX-License-Identifier: Apache-2.0
package net.statemesh.mesh.path;

import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A UDP datagram that tests one path. It travels inside the tunnel, which authenticates its source.
 *
 * @param pathId see {@link Link#pathId}; the reply takes the same path
 * @param sentMicros the sender's clock, which the reply repeats
 * @param sizeBytes the size of the IP packet of an MTU probe, and otherwise 0; replies are never padded
 */
public record Probe(Kind kind, int pathId, long sentMicros, int sizeBytes) {
    public static final int HEADER_BYTES = 16;
    private static final int IP_AND_UDP_BYTES = 28;
    private static final byte VERSION = 1;

    /** The codes are part of the wire format. */
    public enum Kind {
        REQUEST(1),
        /** A request from a member that has traffic. It asks the peer to probe too, which opens the peer's NAT. */
        DEMAND(2),
        REPLY(3),
        /** The sender is the zone's active gateway. {@code sentMicros} holds its election term. */
        GATEWAY(4);

        private final byte code;

        Kind(int code) {
            this.code = (byte) code;
        }
    }

    public Probe reply() {
        return new Probe(Kind.REPLY, pathId, sentMicros, sizeBytes);
    }

    public ByteBuffer encode() {
        int length = kind == Kind.REPLY ? HEADER_BYTES : Math.max(HEADER_BYTES, sizeBytes - IP_AND_UDP_BYTES);
        return ByteBuffer.allocate(length)
                .put(VERSION)
                .put(kind.code)
                .putInt(pathId)
                .putLong(sentMicros)
                .putChar((char) sizeBytes)
                .rewind();
    }

    public static Optional<Probe> decode(ByteBuffer datagram) {
        if (datagram.remaining() < HEADER_BYTES || datagram.get() != VERSION) {
            return Optional.empty();
        }
        byte code = datagram.get();
        return Stream.of(Kind.values())
                .filter(kind -> kind.code == code)
                .findFirst()
                .map(kind -> new Probe(kind, datagram.getInt(), datagram.getLong(), datagram.getChar()));
    }
}
