// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.fuse;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import net.statemesh.block.catalog.VolumeState;
import net.statemesh.block.store.Geometry;
import net.statemesh.machine.Fuse;
import net.statemesh.storage.head.AttachedVolume;

/**
 * Performs the FUSE requests for a file whose content is a volume. The file has the largest size that a volume can
 * have, so that the volume can grow while it is mounted. It is used only in the volume's event loop. Past the volume's
 * end, changes fail and reads return zeros.
 */
final class VolumeFile {
    /** An errno, or 0 and the body of the reply. */
    @SuppressWarnings("ArrayRecordComponent") // up to a mebibyte, which is sent once
    record Reply(int error, byte[] body) {
        static final Reply OK = new Reply(0, new byte[0]);

        static Reply error(int errno) {
            return new Reply(errno, OK.body);
        }
    }

    static final int EIO = 5;
    private static final int EINVAL = 22;
    private static final int ENOSPC = 28;
    private static final int ENOSYS = 38;
    private static final int EOPNOTSUPP = 95;

    private static final int OFFSET_AT = Fuse.IN_HEADER_BYTES + Fuse.OFFSET_AT;
    private static final int LENGTH_AT = Fuse.IN_HEADER_BYTES + Fuse.LENGTH_AT;
    private static final int FALLOCATE_MODE_AT = Fuse.IN_HEADER_BYTES + Fuse.FALLOCATE_MODE_AT;
    private static final int WRITE_DATA_AT = Fuse.IN_HEADER_BYTES + Fuse.WRITE_DATA_AT;

    private static final int ASYNC_DIO = 1 << 15;
    private static final int FOPEN_DIRECT_IO = 1;
    private static final int OWNER_ONLY_FILE = 0100600;
    private static final int BLOCK_BYTES = Geometry.STANDARD.blockBytes();
    private static final long MAX_ZEROED_BYTES = 4L << 30;

    private final AttachedVolume volume;
    private CompletableFuture<?> lastUnalignedWrite = CompletableFuture.completedFuture(true);

    VolumeFile(AttachedVolume volume) {
        this.volume = volume;
    }

    /** Whether performing the request twice could overwrite newer data. */
    static boolean changesData(ByteBuffer request) {
        return request.getInt(Fuse.OPCODE_AT) == Fuse.WRITE || request.getInt(Fuse.OPCODE_AT) == Fuse.FALLOCATE;
    }

    /** The reply to a change that has taken effect. */
    static Reply applied(ByteBuffer request) {
        return request.getInt(Fuse.OPCODE_AT) == Fuse.WRITE
                ? reply(body(8).putInt(request.getInt(LENGTH_AT)))
                : Reply.OK;
    }

    /**
     * Every write is durable before its reply. FSYNC therefore gets ENOSYS, after which the kernel completes flushes
     * without asking. The request must not change until the result completes, because a write reads its data in place.
     */
    CompletableFuture<Reply> perform(ByteBuffer request) {
        return switch (request.getInt(Fuse.OPCODE_AT)) {
            case Fuse.READ -> read(request.getLong(OFFSET_AT), request.getInt(LENGTH_AT));
            case Fuse.WRITE -> write(request);
            case Fuse.FALLOCATE ->
                zero(request.getLong(OFFSET_AT), request.getLong(LENGTH_AT), request.getInt(FALLOCATE_MODE_AT));
            case Fuse.INIT -> now(init());
            case Fuse.GETATTR -> now(attributes());
            case Fuse.OPEN -> now(reply(body(16).putLong(0).putInt(FOPEN_DIRECT_IO)));
            // The loop device takes its discard granularity from the block size.
            case Fuse.STATFS -> now(reply(body(80).putInt(40, BLOCK_BYTES).putInt(48, BLOCK_BYTES)));
            case Fuse.RELEASE -> now(Reply.OK);
            default -> now(Reply.error(ENOSYS));
        };
    }

    private CompletableFuture<Reply> read(long offset, int length) {
        int skipped = (int) (offset % BLOCK_BYTES);
        return volume.read(offset - skipped, inWholeBlocks(skipped + length))
                .thenApply(data -> new Reply(
                        0, data.length == length ? data : Arrays.copyOfRange(data, skipped, skipped + length)));
    }

    private CompletableFuture<Reply> write(ByteBuffer request) {
        long offset = request.getLong(OFFSET_AT);
        int length = request.getInt(LENGTH_AT);
        if (offset > volume.sizeBytes() - length) {
            return now(Reply.error(ENOSPC));
        }
        ByteBuffer data = request.slice(WRITE_DATA_AT, length);
        Reply reply = applied(request);
        return ((offset | length) % BLOCK_BYTES == 0 ? volume.write(offset, data) : writeUnaligned(offset, data))
                .thenApply(_ -> reply);
    }

    /**
     * The kernel can split a request inside a block if its buffer is not page-aligned. Both parts change that block, so
     * they take turns.
     */
    private CompletableFuture<?> writeUnaligned(long offset, ByteBuffer data) {
        int skipped = (int) (offset % BLOCK_BYTES);
        lastUnalignedWrite = lastUnalignedWrite
                .handle((_, _) -> true)
                .thenCompose(_ -> volume.read(offset - skipped, inWholeBlocks(skipped + data.remaining())))
                .thenCompose(blocks -> {
                    data.get(0, blocks, skipped, data.remaining());
                    return volume.write(offset - skipped, blocks);
                });
        return lastUnalignedWrite;
    }

    private CompletableFuture<Reply> zero(long offset, long length, int mode) {
        if ((mode & Fuse.ZEROING_MODES) == 0) {
            return now(Reply.error(EOPNOTSUPP));
        }
        if ((offset | length) % BLOCK_BYTES != 0 || length > MAX_ZEROED_BYTES || offset > volume.sizeBytes() - length) {
            return now(Reply.error(EINVAL));
        }
        return volume.zero(offset, length).thenApply(_ -> Reply.OK);
    }

    private static Reply init() {
        int background = RequestRing.MAX_REQUESTS;
        return new Reply(
                0, Fuse.init(0, Fuse.BASE_FEATURES | ASYNC_DIO, background, background, RequestRing.MAX_WRITE_BYTES));
    }

    private static Reply attributes() {
        return reply(body(104)
                .putLong(0, Integer.MAX_VALUE) // attr_valid, in seconds
                .putLong(16, 1) // ino
                .putLong(24, VolumeState.MAX_BYTES) // size
                .putInt(76, OWNER_ONLY_FILE) // mode
                .putInt(80, 1) // nlink
                .putInt(96, BLOCK_BYTES)); // blksize
    }

    private static int inWholeBlocks(int bytes) {
        return Math.ceilDiv(bytes, BLOCK_BYTES) * BLOCK_BYTES;
    }

    private static ByteBuffer body(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    @SuppressWarnings("ByteBufferBackingArray") // every body comes from ByteBuffer.allocate
    private static Reply reply(ByteBuffer body) {
        return new Reply(0, body.array());
    }

    private static CompletableFuture<Reply> now(Reply reply) {
        return CompletableFuture.completedFuture(reply);
    }
}
