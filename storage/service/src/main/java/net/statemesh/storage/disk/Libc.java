// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.disk;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static net.statemesh.machine.CLibrary.function;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** System calls that the JDK does not expose. */
public final class Libc {
    private static final int CLOCK_BOOTTIME = 7;
    private static final int WRITE_ONLY_CLOSE_ON_EXEC = 02000001;
    private static final int PUNCH_HOLE_KEEP_SIZE = 3;

    private static final MethodHandle CLOCK =
            function("clock_gettime", FunctionDescriptor.ofVoid(JAVA_INT, ADDRESS), Linker.Option.critical(true));
    private static final MethodHandle OPEN = function("open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT));
    private static final MethodHandle FALLOCATE =
            function("fallocate", FunctionDescriptor.ofVoid(JAVA_INT, JAVA_INT, JAVA_LONG, JAVA_LONG));
    private static final MethodHandle CLOSE = function("close", FunctionDescriptor.ofVoid(JAVA_INT));

    private static final MethodHandle STATVFS = function("statvfs", FunctionDescriptor.of(JAVA_INT, ADDRESS, ADDRESS));

    /** The size of {@code struct statvfs} on 64-bit Linux, in longs. */
    private static final int STATVFS_LONGS = 14;

    /** Bytes or inodes. An ordinary user may take the {@code available} part of those that are {@code free}. */
    public record Amounts(long total, long free, long available) {}

    public record FileSystemUse(Amounts bytes, Amounts inodes) {}

    private Libc() {}

    /** Measures the file system that holds {@code path}; see statvfs(3). */
    public static FileSystemUse fileSystemUse(Path path) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment result = arena.allocate(JAVA_LONG, STATVFS_LONGS);
            if (statvfs(arena.allocateFrom(path.toString()), result) != 0) {
                throw new IOException("statvfs failed for " + path);
            }
            // f_bsize, f_frsize, f_blocks, f_bfree, f_bavail, f_files, f_ffree, f_favail
            long[] fields = result.toArray(JAVA_LONG);
            long unit = fields[1];
            return new FileSystemUse(
                    new Amounts(unit * fields[2], unit * fields[3], unit * fields[4]),
                    new Amounts(fields[5], fields[6], fields[7]));
        }
    }

    private static int statvfs(MemorySegment path, MemorySegment result) {
        try {
            return (int) STATVFS.invokeExact(path, result);
        } catch (Throwable e) {
            throw new AssertionError("a call into libc throws nothing", e);
        }
    }

    /** Returns monotonic time that, unlike {@link System#nanoTime}, includes system suspend. Leases need that. */
    public static long bootMillis() {
        long[] time = new long[2];
        try {
            CLOCK.invokeExact(CLOCK_BOOTTIME, MemorySegment.ofArray(time));
        } catch (Throwable e) {
            throw new AssertionError("a call into libc throws nothing", e);
        }
        return TimeUnit.SECONDS.toMillis(time[0]) + TimeUnit.NANOSECONDS.toMillis(time[1]);
    }

    /** Does nothing if the file system does not support holes. */
    static void punchHole(Path file, long offset, long length) {
        try (Arena arena = Arena.ofConfined()) {
            int descriptor = (int) OPEN.invokeExact(arena.allocateFrom(file.toString()), WRITE_ONLY_CLOSE_ON_EXEC);
            if (descriptor >= 0) {
                FALLOCATE.invokeExact(descriptor, PUNCH_HOLE_KEEP_SIZE, offset, length);
                CLOSE.invokeExact(descriptor);
            }
        } catch (Throwable e) {
            throw new AssertionError("a call into libc throws nothing", e);
        }
    }
}
