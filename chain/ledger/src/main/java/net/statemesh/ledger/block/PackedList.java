// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.block;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * Packs byte strings into one array with random access. The layout is the count, each item's end offset, then the
 * items.
 */
final class PackedList {
    private static final int INT = Integer.BYTES;

    private PackedList() {}

    static byte[] of(List<byte[]> items) {
        int size = items.stream().mapToInt(item -> item.length).sum();
        ByteBuffer packed = ByteBuffer.allocate(INT * (1 + items.size()) + size);
        packed.putInt(items.size());
        int end = 0;
        for (byte[] item : items) {
            end += item.length;
            packed.putInt(end);
        }
        items.forEach(packed::put);
        return packed.array();
    }

    static int count(byte[] packed) {
        return ByteBuffer.wrap(packed).getInt();
    }

    static byte[] item(byte[] packed, int index) {
        ByteBuffer buffer = ByteBuffer.wrap(packed);
        int start = INT * (1 + buffer.getInt());
        int from = index == 0 ? 0 : buffer.getInt(INT * index);
        return Arrays.copyOfRange(packed, start + from, start + buffer.getInt(INT * (1 + index)));
    }
}
