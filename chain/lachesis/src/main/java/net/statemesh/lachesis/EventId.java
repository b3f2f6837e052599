// SPDX-License-Identifier: Apache-2.0
package net.statemesh.lachesis;

import java.nio.ByteBuffer;
import java.util.HexFormat;

/**
 * A 32-byte event ID in four big-endian words. The first holds the epoch and Lamport time, so IDs sort by those first.
 * The other three are part of a hash that the application chooses.
 */
public record EventId(long prefix, long hash1, long hash2, long hash3) implements Comparable<EventId> {
    public static final int SIZE_BYTES = 32;

    /** Creates an ID from the first 24 bytes of {@code hash}. */
    public static EventId of(int epoch, int lamport, byte[] hash) {
        ByteBuffer words = ByteBuffer.wrap(hash);
        return new EventId(prefix(epoch, lamport), words.getLong(), words.getLong(), words.getLong());
    }

    public static EventId read(ByteBuffer bytes) {
        return new EventId(bytes.getLong(), bytes.getLong(), bytes.getLong(), bytes.getLong());
    }

    static long prefix(int epoch, int lamport) {
        return ((long) epoch << Integer.SIZE) | Integer.toUnsignedLong(lamport);
    }

    public byte[] bytes() {
        return ByteBuffer.allocate(SIZE_BYTES)
                .putLong(prefix)
                .putLong(hash1)
                .putLong(hash2)
                .putLong(hash3)
                .array();
    }

    public int epoch() {
        return (int) (prefix >>> Integer.SIZE);
    }

    public int lamport() {
        return (int) prefix;
    }

    /** Compares the bytes as unsigned values. */
    @Override
    public int compareTo(EventId other) {
        int order = Long.compareUnsigned(prefix, other.prefix);
        order = order != 0 ? order : Long.compareUnsigned(hash1, other.hash1);
        order = order != 0 ? order : Long.compareUnsigned(hash2, other.hash2);
        return order != 0 ? order : Long.compareUnsigned(hash3, other.hash3);
    }

    @Override
    public String toString() {
        return HexFormat.of().formatHex(bytes());
    }
}
