// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import net.statemesh.machine.AtomicFile;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.S3Exception;
import org.jspecify.annotations.Nullable;

/**
 * Content that was received but is not yet part of an object. Closing it discards its file unless a transaction has
 * stored it.
 */
public final class Staged implements AutoCloseable {
    /** Content up to this size is stored in the database, where it needs no sync of its own. */
    static final int MAX_INLINE_BYTES = 64 << 10;

    private static final long ROW_BYTES = 4096;
    private static final int WRITE_BYTES = 64 << 10;
    private static final long RESERVATION_STEP_BYTES = 8 << 20;
    /** Limits the dirty pages of one upload, which count against the container's memory. */
    private static final long SYNC_INTERVAL_BYTES = 64 << 20;

    private final DataFiles files;
    private final Space space;
    private long reservedBytes;
    private long size;
    private long file;
    private byte @Nullable [] data;
    private volatile boolean isStored;

    Staged(DataFiles files, Space space) {
        this.files = files;
        this.space = space;
    }

    /**
     * Reads the content to its end, and syncs it if it goes into a file. The expected size is negative if it is
     * unknown.
     */
    void receive(InputStream content, long expectedBytes, long maxBytes) throws IOException {
        reserve(Math.max(expectedBytes, 0) + ROW_BYTES);
        byte[] buffer =
                new byte[(int) (expectedBytes < 0 ? MAX_INLINE_BYTES : Math.min(expectedBytes, MAX_INLINE_BYTES)) + 1];
        int count = content.readNBytes(buffer, 0, buffer.length);
        if (count < buffer.length) {
            grow(count, maxBytes);
            data = Arrays.copyOf(buffer, count);
            return;
        }
        file = files.allocate();
        try (FileChannel out =
                FileChannel.open(files.pathOf(file), StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
            // Writes of whole pages are cheaper, so the extra byte that proved the content large waits for the next
            // write.
            int carried = count - Math.min(count, WRITE_BYTES);
            int block = count - carried;
            while (block > 0) {
                append(out, ByteBuffer.wrap(buffer, 0, block), maxBytes);
                System.arraycopy(buffer, block, buffer, 0, carried);
                block = carried + content.readNBytes(buffer, carried, Math.min(buffer.length, WRITE_BYTES) - carried);
                carried = 0;
            }
            out.force(false);
            AtomicFile.sync(files.folderOf(file));
        } catch (IOException e) {
            if (String.valueOf(e.getMessage()).contains("No space left")) {
                throw Space.full();
            }
            throw e;
        }
    }

    private void append(FileChannel out, ByteBuffer block, long maxBytes) throws IOException {
        int count = block.remaining();
        grow(count, maxBytes);
        if (reservedBytes < count + ROW_BYTES) {
            reserve(RESERVATION_STEP_BYTES);
        }
        while (block.hasRemaining()) {
            out.write(block);
        }
        space.release(count);
        reservedBytes -= count;
        if (size % SYNC_INTERVAL_BYTES < count) {
            out.force(false);
        }
    }

    private void grow(int count, long maxBytes) {
        size += count;
        if (size > maxBytes) {
            throw tooLarge(maxBytes);
        }
    }

    static S3Exception tooLarge(long maxBytes) {
        return S3Error.ENTITY_TOO_LARGE.with("The content is larger than the allowed " + maxBytes + " bytes.");
    }

    private void reserve(long bytes) throws IOException {
        space.reserve(bytes);
        reservedBytes += bytes;
    }

    public long size() {
        return size;
    }

    long file() {
        return file;
    }

    byte @Nullable [] data() {
        return data;
    }

    void markStored() {
        isStored = true;
    }

    @Override
    public void close() {
        space.release(reservedBytes);
        reservedBytes = 0;
        if (file != 0) {
            files.unpin(file);
            if (!isStored) {
                files.discard(file);
            }
        }
    }
}
