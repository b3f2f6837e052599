// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.store;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Stores a row for each sparse slot. For every block, the row names the slot that holds its data, or 0 for a hole, and
 * it ends with a checksum. The row of a full slot is zeros. The store's thread calls {@link #afterCommit} after each
 * journal commit.
 */
final class Locations {
    private final Disk disk;
    private final Journal journal;
    private final int blocks;
    private final int rowBytes;
    private final Map<Integer, byte[]> uncommitted = new HashMap<>();

    Locations(Disk disk, Geometry geometry, Journal journal) {
        this.disk = disk;
        this.journal = journal;
        blocks = geometry.extentBlocks();
        rowBytes = (blocks + 1) * Integer.BYTES;
    }

    /** Also true for a damaged row. */
    boolean has(int slot) {
        return !Arrays.equals(bytes(slot), new byte[rowBytes]);
    }

    /** Empty if the row is missing or damaged. */
    Optional<int[]> get(int slot) {
        ByteBuffer in = ByteBuffer.wrap(bytes(slot));
        int[] row = new int[blocks];
        in.asIntBuffer().get(row);
        return in.getInt(blocks * Integer.BYTES) == checksum(in.array()) ? Optional.of(row) : Optional.empty();
    }

    void set(int slot, int[] row) {
        ByteBuffer out = ByteBuffer.allocate(rowBytes);
        out.asIntBuffer().put(row);
        write(slot, out.putInt(blocks * Integer.BYTES, checksum(out.array())).array());
    }

    void clear(int slot) {
        if (has(slot)) {
            write(slot, new byte[rowBytes]);
        }
    }

    void afterCommit() {
        uncommitted.clear();
    }

    private void write(int slot, byte[] bytes) {
        uncommitted.put(slot, bytes);
        journal.add(Disk.LOCATIONS, (slot - 1L) * rowBytes, bytes);
    }

    private byte[] bytes(int slot) {
        byte[] known = uncommitted.get(slot);
        return known != null ? known : disk.read(Disk.LOCATIONS, (slot - 1L) * rowBytes, rowBytes);
    }

    /** Never 0, so that a row of zeros is not valid. */
    private int checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, blocks * Integer.BYTES);
        return (int) crc.getValue() | 1;
    }
}
