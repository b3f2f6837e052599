// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.fuse;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import net.statemesh.files.model.Bytes;
import net.statemesh.machine.Fuse;

/**
 * A request from the kernel: {@code fuse_in_header}, then the arguments, whose offsets count from the end of the
 * header.
 */
record Incoming(MemorySegment buffer) {
    int length() {
        return buffer.get(ValueLayout.JAVA_INT, 0);
    }

    int opcode() {
        return buffer.get(ValueLayout.JAVA_INT, Fuse.OPCODE_AT);
    }

    long unique() {
        return buffer.get(ValueLayout.JAVA_LONG, Fuse.UNIQUE_AT);
    }

    long node() {
        return buffer.get(ValueLayout.JAVA_LONG, 16);
    }

    int uid() {
        return buffer.get(ValueLayout.JAVA_INT, 24);
    }

    int gid() {
        return buffer.get(ValueLayout.JAVA_INT, 28);
    }

    int pid() {
        return buffer.get(ValueLayout.JAVA_INT, 32);
    }

    int u32(int offset) {
        return buffer.get(ValueLayout.JAVA_INT, (long) Fuse.IN_HEADER_BYTES + offset);
    }

    long u64(int offset) {
        return buffer.get(ValueLayout.JAVA_LONG, (long) Fuse.IN_HEADER_BYTES + offset);
    }

    MemorySegment data(int offset, int length) {
        return buffer.asSlice((long) Fuse.IN_HEADER_BYTES + offset, length);
    }

    /** Returns the string at an offset, without its terminating NUL. */
    Bytes name(int offset) {
        int length = 0;
        while (buffer.get(ValueLayout.JAVA_BYTE, (long) Fuse.IN_HEADER_BYTES + offset + length) != 0) {
            length++;
        }
        return new Bytes(data(offset, length).toArray(ValueLayout.JAVA_BYTE));
    }

    Bytes secondName(int offset) {
        return name(offset + name(offset).length() + 1);
    }
}
