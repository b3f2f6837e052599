// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.store;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * The metadata of a replica.
 *
 * @param version the format of its files
 * @param identity random, so that a replica whose disk was erased counts as a new one
 * @param epoch the highest epoch seen
 */
record Label(int version, long identity, long epoch, List<Integer> snapshots) {
    static final int FIRST_VERSION = 1;

    /** Adds {@linkplain SparseSlots sparse slots}. A replica keeps version 1 until it needs such a slot. */
    static final int SPARSE_VERSION = 2;

    private static final int MAGIC = 0x534d5642; // SMVB
    private static final int BYTES = 512;
    private static final int CHECKSUM_AT = BYTES - Integer.BYTES;

    /** Must run before the journal is opened, because its format may differ. */
    static void requireVersion(Disk disk) {
        ByteBuffer in = ByteBuffer.wrap(disk.read(Disk.LABEL, 0, Long.BYTES));
        int version = in.getInt() == MAGIC ? in.getInt() : FIRST_VERSION;
        if (version != FIRST_VERSION && version != SPARSE_VERSION) {
            throw new DiskException("the replica has format " + version
                    + ", but this StateMesh reads only formats 1 and 2; install a newer StateMesh");
        }
    }

    static Optional<Label> read(Disk disk) {
        if (disk.length(Disk.LABEL) == 0) {
            return Optional.empty();
        }
        ByteBuffer in = ByteBuffer.wrap(disk.read(Disk.LABEL, 0, BYTES));
        if (in.getInt(CHECKSUM_AT) != checksum(in.array())) {
            throw new DiskException("its label is damaged: remove the replica's folder on that node to rebuild it");
        }
        int version = in.position(Integer.BYTES).getInt();
        long identity = in.getLong();
        long epoch = in.getLong();
        return Optional.of(new Label(
                version,
                identity,
                epoch,
                IntStream.range(0, in.getInt()).mapToObj(_ -> in.getInt()).toList()));
    }

    byte[] toBytes() {
        ByteBuffer out = ByteBuffer.allocate(BYTES)
                .putInt(MAGIC)
                .putInt(version)
                .putLong(identity)
                .putLong(epoch)
                .putInt(snapshots.size());
        snapshots.forEach(out::putInt);
        return out.putInt(CHECKSUM_AT, checksum(out.array())).array();
    }

    private static int checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, CHECKSUM_AT);
        return (int) crc.getValue();
    }
}
