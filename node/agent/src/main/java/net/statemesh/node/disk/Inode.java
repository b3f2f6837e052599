// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.disk;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.Optional;
import net.statemesh.machine.CLibrary;

/** Attributes from statx(2). The JDK does not report allocated blocks, and would wait for a FUSE daemon that hangs. */
record Inode(long device, long number, int links, long allocatedBytes) {
    private static final MethodHandle STATX = CLibrary.function("statx", CLibrary.words(ValueLayout.JAVA_INT, 5));
    private static final long AT_FDCWD = -100;
    private static final long AT_STATX_DONT_SYNC = 0x4000;
    private static final long STATX_BASIC_STATS = 0x7ff;
    private static final int STRUCT_BYTES = 256;
    private static final int LINKS_OFFSET = 16;
    private static final int NUMBER_OFFSET = 32;
    private static final int BLOCKS_OFFSET = 48;
    private static final int DEVICE_OFFSET = 136;
    private static final int BLOCK_BYTES = 512;

    /** Follows links. The result is empty if the file cannot be reached. */
    static Optional<Inode> of(Path file) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment result = arena.allocate(STRUCT_BYTES, Long.BYTES);
            long path = arena.allocateFrom(file.toString()).address();
            if ((int) STATX.invokeExact(AT_FDCWD, path, AT_STATX_DONT_SYNC, STATX_BASIC_STATS, result.address()) != 0) {
                return Optional.empty();
            }
            return Optional.of(new Inode(
                    result.get(ValueLayout.JAVA_LONG, DEVICE_OFFSET),
                    result.get(ValueLayout.JAVA_LONG, NUMBER_OFFSET),
                    result.get(ValueLayout.JAVA_INT, LINKS_OFFSET),
                    result.get(ValueLayout.JAVA_LONG, BLOCKS_OFFSET) * BLOCK_BYTES));
        } catch (Throwable e) {
            throw new IllegalStateException("statx could not be called", e);
        }
    }
}
