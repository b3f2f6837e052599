// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.fuse;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import net.statemesh.files.model.Bytes;
import net.statemesh.files.model.Inode;
import net.statemesh.machine.Fuse;

/** Builds a message to the kernel: {@code fuse_out_header}, then the structures of {@code <linux/fuse.h>}. */
final class Outgoing {
    static final int ENTRY_BYTES = 128;

    private static final long NANOS = 1_000_000_000;
    private static final int SECTOR_BYTES = 512;
    private static final int PREFERRED_IO_BYTES = 128 << 10;

    private final MemorySegment buffer;
    private long position = Fuse.OUT_HEADER_BYTES;

    Outgoing(MemorySegment buffer) {
        this.buffer = buffer;
    }

    int payloadBytes() {
        return (int) position - Fuse.OUT_HEADER_BYTES;
    }

    Outgoing clear() {
        position = Fuse.OUT_HEADER_BYTES;
        return this;
    }

    Outgoing u32(long value) {
        buffer.set(ValueLayout.JAVA_INT, position, (int) value);
        return skip(Integer.BYTES);
    }

    Outgoing u64(long value) {
        buffer.set(ValueLayout.JAVA_LONG, position, value);
        return skip(Long.BYTES);
    }

    Outgoing bytes(Bytes value) {
        MemorySegment.copy(value.array(), 0, buffer, ValueLayout.JAVA_BYTE, position, value.length());
        return skip(value.length());
    }

    Outgoing zeros(int count) {
        space(count).fill((byte) 0);
        return skip(count);
    }

    /** Returns the next bytes for the caller to fill and then {@link #skip}. */
    MemorySegment space(int count) {
        return buffer.asSlice(position, count);
    }

    Outgoing skip(int count) {
        position += count;
        return this;
    }

    /** Writes {@code fuse_entry_out}. The deadline is by {@link System#nanoTime}. */
    Outgoing entry(Inode inode, long deadline) {
        long valid = Math.max(0, deadline - System.nanoTime());
        return u64(inode.id())
                .u64(0)
                .u64(valid / NANOS)
                .u64(valid / NANOS)
                .u32(valid % NANOS)
                .u32(valid % NANOS)
                .inode(inode);
    }

    /** Writes {@code fuse_attr_out}. */
    Outgoing attributes(Inode inode, long deadline) {
        long valid = Math.max(0, deadline - System.nanoTime());
        return u64(valid / NANOS).u32(valid % NANOS).u32(0).inode(inode);
    }

    private Outgoing inode(Inode inode) {
        Inode.Times times = inode.times();
        u64(inode.id()).u64(inode.size()).u64(Math.ceilDiv(inode.usedBytes(), SECTOR_BYTES));
        u64(Math.floorDiv(times.accessed(), NANOS))
                .u64(Math.floorDiv(times.modified(), NANOS))
                .u64(Math.floorDiv(times.changed(), NANOS));
        u32(Math.floorMod(times.accessed(), NANOS))
                .u32(Math.floorMod(times.modified(), NANOS))
                .u32(Math.floorMod(times.changed(), NANOS));
        return u32(inode.mode())
                .u32(inode.links())
                .u32(inode.uid())
                .u32(inode.gid())
                .u32(inode.device())
                .u32(PREFERRED_IO_BYTES)
                .u32(0);
    }

    /**
     * Sends the message with one write(2), and returns its result.
     *
     * @param status a negated error number, or for a notification, its code
     */
    long send(int descriptor, long unique, int status) {
        buffer.set(ValueLayout.JAVA_INT, 0, (int) position);
        buffer.set(ValueLayout.JAVA_INT, 4, status);
        buffer.set(ValueLayout.JAVA_LONG, Fuse.UNIQUE_AT, unique);
        return Libc.write(descriptor, buffer, position);
    }
}
