// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ledger.store;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import org.jspecify.annotations.Nullable;

/** Builds and parses the keys of the store. */
public final class Keys {
    private Keys() {}

    public static byte[] of(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    /** Returns a four-byte big-endian key prefix. */
    public static byte[] prefix(int number) {
        return ByteBuffer.allocate(Integer.BYTES).putInt(number).array();
    }

    public static long number(byte[] key, int offset) {
        return ByteBuffer.wrap(key).getLong(offset);
    }

    public static byte[] of(String name) {
        return name.getBytes(StandardCharsets.US_ASCII);
    }

    public static byte[] slot(Address address, Word slot) {
        byte[] key = new byte[Address.BYTES + Word.BYTES];
        address.write(key, 0);
        slot.write(key, Address.BYTES);
        return key;
    }

    public static byte[] join(byte[] head, byte[] tail) {
        byte[] key = Arrays.copyOf(head, head.length + tail.length);
        System.arraycopy(tail, 0, key, head.length, tail.length);
        return key;
    }

    /** Returns the smallest key after this one. */
    public static byte[] next(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    /** Returns the smallest key after all keys with this prefix, or null if there is none. */
    public static byte @Nullable [] behind(byte[] prefix) {
        for (int last = prefix.length - 1; last >= 0; last--) {
            if (prefix[last] != (byte) 0xff) {
                byte[] key = Arrays.copyOf(prefix, last + 1);
                key[last]++;
                return key;
            }
        }
        return null;
    }
}
