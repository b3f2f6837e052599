// SPDX-License-Identifier: Apache-2.0
package net.statemesh.capacity.proof;

import java.io.EOFException;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import net.statemesh.machine.DiskReserve;

/** Holds chunks in an unlinked file, which the kernel frees however the process ends. */
final class DiskStore implements Store {
    /** The distance that the prover keeps from the kubelet's eviction threshold. */
    private static final long MARGIN_BYTES = 1L << 30;

    private static final int WORDS_PER_WRITE = 16_384;

    private final File disk;
    private final FileChannel file;
    private final long reserveBytes;
    private long size;

    DiskStore(Path folder, long reserveBytes) throws IOException {
        this.reserveBytes = reserveBytes;
        disk = folder.toFile();
        file = FileChannel.open(
                Files.createTempFile(folder, "chunks", ""),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }

    /** Returns a store that never makes the kubelet evict pods. */
    static DiskStore onNode(Path folder) throws IOException {
        return new DiskStore(folder, DiskReserve.ofNode(folder.toFile().getTotalSpace(), false) + MARGIN_BYTES);
    }

    @Override
    public long growTo(long bytes) throws IOException {
        long start = size;
        requireRoom(bytes - start);
        size = bytes;
        return start;
    }

    @Override
    public void write(long position, long[] words) throws IOException {
        requireRoom((long) words.length * Long.BYTES);
        ByteBuffer buffer = ByteBuffer.allocate(WORDS_PER_WRITE * Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        long next = position;
        for (int word = 0; word < words.length; word += WORDS_PER_WRITE) {
            buffer.clear().asLongBuffer().put(words, word, WORDS_PER_WRITE);
            while (buffer.hasRemaining()) {
                next += file.write(buffer, next);
            }
        }
        // Dirty pages count against the pod's memory, which the memory proof has already filled.
        file.force(false);
    }

    @Override
    public byte read(long position) throws IOException {
        ByteBuffer value = ByteBuffer.allocate(1);
        if (file.read(value, position) != 1) {
            throw new EOFException("the file has no byte at " + position);
        }
        return value.get(0);
    }

    private void requireRoom(long bytes) throws IOException {
        if (disk.getUsableSpace() - bytes < reserveBytes) {
            throw new IOException("the disk has no room for " + bytes + " bytes above its reserve of " + reserveBytes);
        }
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
