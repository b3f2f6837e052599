// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.store;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.zip.CRC32C;

/**
 * Consecutive encrypted blocks, each with a seal of nonce, tag and checksum. A seal of zeros marks a hole. The arrays
 * must not change once shared.
 *
 * @param data may be empty if all blocks are holes
 */
@SuppressWarnings("ArrayRecordComponent") // copying a MiB per request is too expensive
public record Blocks(byte[] seals, byte[] data) {
    public static final int SEAL_BYTES = 32;
    public static final int NONCE_BYTES = 12;
    public static final int TAG_BYTES = 16;

    /** The {@link #digest} of an extent of holes. */
    public static final long EMPTY = 0;

    /** The digest of a damaged extent. */
    public static final long DAMAGED = -1;

    private static final int CHECKSUM_AT = NONCE_BYTES + TAG_BYTES;
    private static final byte[] HOLE = new byte[SEAL_BYTES];
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    public static Blocks holes(int count) {
        return new Blocks(new byte[count * SEAL_BYTES], new byte[0]);
    }

    /** Concatenates consecutive parts, which must all have their data. */
    public static Blocks join(List<Blocks> parts) {
        return parts.size() == 1
                ? parts.getFirst()
                : new Blocks(concat(parts, Blocks::seals), concat(parts, Blocks::data));
    }

    private static byte[] concat(List<Blocks> parts, Function<Blocks, byte[]> field) {
        byte[] all = new byte
                [parts.stream().map(field).mapToInt(bytes -> bytes.length).sum()];
        parts.stream().map(field).forEach(ByteBuffer.wrap(all)::put);
        return all;
    }

    public int count() {
        return seals.length / SEAL_BYTES;
    }

    public boolean isHole(int index) {
        return Arrays.equals(seals, index * SEAL_BYTES, (index + 1) * SEAL_BYTES, HOLE, 0, SEAL_BYTES);
    }

    /** Whether {@code others} has the same seal at this index, and therefore the same block. */
    boolean hasSeal(int index, byte[] others) {
        int from = index * SEAL_BYTES;
        return Arrays.equals(seals, from, from + SEAL_BYTES, others, from, from + SEAL_BYTES);
    }

    /** Completes a seal. The checksum lets replicas detect damage without the key. */
    public void setChecksum(int index) {
        ByteBuffer.wrap(seals).putInt(index * SEAL_BYTES + CHECKSUM_AT, checksum(index));
    }

    public boolean isIntact() {
        ByteBuffer all = ByteBuffer.wrap(seals);
        for (int i = 0; i < count(); i++) {
            if (!isHole(i) && all.getInt(i * SEAL_BYTES + CHECKSUM_AT) != checksum(i)) {
                return false;
            }
        }
        return true;
    }

    private int checksum(int index) {
        int blockBytes = data.length / count();
        CRC32C crc = new CRC32C();
        crc.update(seals, index * SEAL_BYTES, CHECKSUM_AT);
        crc.update(data, index * blockBytes, blockBytes);
        return (int) crc.getValue();
    }

    /**
     * Returns the digest of an extent. Every write has its own pseudorandom tag, so a weighted sum of half of each tag
     * identifies the content.
     */
    public static long digest(byte[] seals) {
        ByteBuffer all = ByteBuffer.wrap(seals);
        long sum = 0;
        for (int at = 0; at < seals.length; at += SEAL_BYTES) {
            sum += all.getLong(at + NONCE_BYTES) * (at * GOLDEN_RATIO + 1);
        }
        return sum;
    }
}
