// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines.input;

import java.io.IOException;
import java.nio.ByteBuffer;
import net.statemesh.machines.VmErrors;

/** Checks that a qcow2 image is complete and self-contained. QEMU itself would read missing clusters as zeros. */
final class Qcow2 {
    static final int MAGIC = 0x514649fb;

    private static final long OFFSET_MASK = 0x00ff_ffff_ffff_fe00L;
    private static final long COMPRESSED = 1L << 62;
    private static final long ZERO_CLUSTER = 1;
    private static final long CORRUPT = 1 << 1;
    private static final long DATA_FILE = 1 << 2;
    private static final long EXTENDED_L2 = 1 << 4;
    private static final int MAX_L1_ENTRIES = 1 << 20;
    private static final int SECTOR_BYTES = 512;

    private final ImageFile file;
    private final ByteBuffer header;
    private final int clusterBits;
    private final long virtualBytes;
    private final long features;

    Qcow2(ImageFile file, ByteBuffer header) {
        this.file = file;
        this.header = header;
        clusterBits = header.getInt(20);
        virtualBytes = header.getLong(24);
        features = header.getInt(4) == 3 ? header.getLong(72) : 0;
    }

    /** Returns the size of the disk in the image. */
    long check() throws IOException {
        int version = header.getInt(4);
        int l1Entries = header.getInt(36);
        rejectIf(version != 2 && version != 3, "has qcow version " + version + ", but only 2 and 3 are supported");
        rejectIf(header.getLong(8) != 0, "refers to a backing file, but it must be self-contained");
        rejectIf((features & DATA_FILE) != 0, "refers to an external data file, but it must be self-contained");
        rejectIf(header.getInt(32) != 0, "is encrypted");
        rejectIf(
                (features & CORRUPT) != 0
                        || clusterBits < 9
                        || clusterBits > 21
                        || virtualBytes <= 0
                        || l1Entries < 0
                        || l1Entries > MAX_L1_ENTRIES,
                "has a corrupt qcow2 header");
        ByteBuffer l1 = file.read(header.getLong(40), l1Entries * Long.BYTES, "the L1 table");
        long tableBytes = 0;
        for (int index = 0; index < l1Entries; index++) {
            long offset = l1.getLong() & OFFSET_MASK;
            if (offset != 0) {
                checkClusters(index, file.read(offset, 1 << clusterBits, "an L2 table"));
                tableBytes += 1L << clusterBits;
                rejectIf(tableBytes > file.sizeBytes(), "has overlapping L2 tables");
            }
        }
        return virtualBytes;
    }

    private void checkClusters(long tableIndex, ByteBuffer table) {
        boolean hasSubclusters = (features & EXTENDED_L2) != 0;
        int entryBytes = hasSubclusters ? 16 : 8;
        int entries = table.limit() / entryBytes;
        for (int index = 0; index < entries; index++) {
            long entry = table.getLong(index * entryBytes);
            if ((entry & COMPRESSED) != 0) {
                int offsetBits = 70 - clusterBits;
                long offset = entry & ((1L << offsetBits) - 1);
                long furtherSectors = (entry & (COMPRESSED - 1)) >>> offsetBits;
                // The file may end within the last sector.
                file.require(offset & -SECTOR_BYTES, furtherSectors * SECTOR_BYTES + 1, "a compressed cluster");
            } else if ((entry & OFFSET_MASK) != 0 && (entry & ZERO_CLUSTER) == 0) {
                int subclusters =
                        hasSubclusters ? 32 - Integer.numberOfLeadingZeros(table.getInt(index * entryBytes + 12)) : 32;
                long remainingBytes = virtualBytes - ((tableIndex * entries + index) << clusterBits);
                file.require(
                        entry & OFFSET_MASK,
                        Math.clamp(remainingBytes, 0, subclusters << (clusterBits - 5)),
                        "a data cluster");
            }
        }
    }

    private static void rejectIf(boolean isWrong, String problem) {
        if (isWrong) {
            throw VmErrors.of(VmErrors.IMAGE, "The image " + problem + ".", DiskImage.CONVERT);
        }
    }
}
