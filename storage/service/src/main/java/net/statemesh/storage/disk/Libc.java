// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.disk;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** What Java has no word for. */
@SuppressWarnings("restricted") // the signatures are those of the manual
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

    private Libc() {}

    /** Unlike {@link System#nanoTime}, it goes on while the machine sleeps, as leases need it. */
    public static long bootMillis() {
        long[] time = new long[2];
        try {
            CLOCK.invokeExact(CLOCK_BOOTTIME, MemorySegment.ofArray(time));
        } catch (Throwable e) {
            throw new AssertionError("a call into libc throws nothing", e);
        }
        return TimeUnit.SECONDS.toMillis(time[0]) + TimeUnit.NANOSECONDS.toMillis(time[1]);
    }

    /** Does nothing where the file system has no holes. */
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

    private static MethodHandle function(String name, FunctionDescriptor signature, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature, options);
    }
}
