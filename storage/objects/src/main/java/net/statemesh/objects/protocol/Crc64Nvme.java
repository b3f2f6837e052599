// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.protocol;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** CRC-64/NVME, which the JDK lacks. It processes eight bytes per step with eight tables. */
final class Crc64Nvme implements java.util.zip.Checksum {
    /** The reflected form of 0xAD93D23594C93659. */
    static final long POLYNOMIAL = 0x9A6C9329AC4BC9B5L;

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long[] TABLES = new long[8 * 256];

    static {
        for (int i = 0; i < TABLES.length; i++) {
            long value = i < 256 ? i : TABLES[i - 256];
            for (int bit = 0; bit < 8; bit++) {
                value = (value >>> 1) ^ (-(value & 1) & POLYNOMIAL);
            }
            TABLES[i] = value;
        }
    }

    private long state = -1;

    @Override
    public void update(int b) {
        state = TABLES[(int) (state ^ b) & 0xff] ^ (state >>> 8);
    }

    @Override
    public void update(byte[] bytes, int offset, int length) {
        int at = offset;
        long crc = state;
        for (; at <= offset + length - 8; at += 8) {
            long word = crc ^ (long) LONGS.get(bytes, at);
            crc = 0;
            for (int i = 0; i < 8; i++) {
                crc ^= TABLES[(7 - i) * 256 + ((int) (word >>> (8 * i)) & 0xff)];
            }
        }
        state = crc;
        for (; at < offset + length; at++) {
            update(bytes[at]);
        }
    }

    @Override
    public long getValue() {
        return ~state;
    }

    @Override
    public void reset() {
        state = -1;
    }
}
