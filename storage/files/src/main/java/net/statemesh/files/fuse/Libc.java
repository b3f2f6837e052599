// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.fuse;

import java.lang.foreign.Arena;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.machine.CLibrary;

/** The functions of the C library that FUSE needs. Each returns its result, or the negated error number. */
@SuppressWarnings("restricted") // The signatures are those of the manual pages on 64-bit Linux.
final class Libc {
    static final int ENOENT = 2;
    static final int EINTR = 4;
    static final int EAGAIN = 11;
    static final int EBUSY = 16;

    /** The default action of this signal is none, and the JVM does not use it. */
    private static final long SIGURG = 23;

    private static final ThreadLocal<MemorySegment> ERRNO =
            ThreadLocal.withInitial(() -> Arena.ofAuto().allocate(Linker.Option.captureStateLayout()));

    private static final MethodHandle READ = function("read", ValueLayout.JAVA_LONG, 3);
    private static final MethodHandle WRITE = function("write", ValueLayout.JAVA_LONG, 3);
    private static final MethodHandle READV = function("readv", ValueLayout.JAVA_LONG, 3);
    private static final MethodHandle UMOUNT = function("umount2", ValueLayout.JAVA_INT, 2);
    private static final MethodHandle MALLOC = function("malloc", ValueLayout.JAVA_LONG, 1);
    private static final MethodHandle FREE = function("free", ValueLayout.JAVA_INT, 1);
    private static final MethodHandle STRERROR = function("strerror", ValueLayout.JAVA_LONG, 1);

    private static final MethodHandle SIGNAL = function("signal", ValueLayout.JAVA_LONG, 2);
    private static final MethodHandle SIGINTERRUPT = function("siginterrupt", ValueLayout.JAVA_INT, 2);
    private static final MethodHandle PTHREAD_SELF = function("pthread_self", ValueLayout.JAVA_LONG, 0);
    private static final MethodHandle PTHREAD_KILL = function("pthread_kill", ValueLayout.JAVA_INT, 2);

    private Libc() {}

    static long currentThread() {
        return call(PTHREAD_SELF);
    }

    /**
     * Makes the blocking system call of a running thread fail with EINTR. That needs a signal handler, and getpid(2) is
     * one that does nothing.
     */
    static void interrupt(long thread) {
        call(SIGNAL, SIGURG, CLibrary.symbol("getpid").address());
        call(SIGINTERRUPT, SIGURG, 1L);
        call(PTHREAD_KILL, thread, SIGURG);
    }

    static long read(int descriptor, MemorySegment buffer) {
        return transfer(READ, descriptor, buffer, buffer.byteSize());
    }

    static long readVectors(int descriptor, MemorySegment vectors, int count) {
        return transfer(READV, descriptor, vectors, count);
    }

    static long write(int descriptor, MemorySegment buffer, long length) {
        return transfer(WRITE, descriptor, buffer, length);
    }

    private static long transfer(MethodHandle function, int descriptor, MemorySegment buffer, long length) {
        MemorySegment errno = ERRNO.get();
        try {
            long result = (long) function.invokeExact(errno, (long) descriptor, buffer.address(), length);
            return result == -1 ? -errno.get(ValueLayout.JAVA_INT, 0) : result;
        } catch (Throwable e) {
            throw new AssertionError("a call into libc throws nothing", e);
        }
    }

    static long unmount(Path target, int flags) {
        return call(UMOUNT, target.toString(), (long) flags);
    }

    /**
     * Unlike {@link Arena#allocate}, this does not touch the memory, so the unused part of a buffer is never resident.
     */
    static MemorySegment allocate(Arena arena, long bytes) {
        long address = call(MALLOC, bytes);
        if (address == 0) {
            throw new OutOfMemoryError("malloc of " + bytes + " bytes failed");
        }
        return MemorySegment.ofAddress(address).reinterpret(bytes, arena, segment -> call(FREE, segment.address()));
    }

    static String describe(long negatedErrno) {
        return MemorySegment.ofAddress(call(STRERROR, -negatedErrno))
                .reinterpret(Short.MAX_VALUE)
                .getString(0);
    }

    /** The arguments are longs and strings. */
    private static long call(MethodHandle function, Object... arguments) {
        try (Arena arena = Arena.ofConfined()) {
            List<Object> words = new ArrayList<>(List.of(ERRNO.get()));
            for (Object argument : arguments) {
                words.add(
                        argument instanceof String text
                                ? arena.allocateFrom(text).address()
                                : argument);
            }
            long result = ((Number) function.invokeWithArguments(words)).longValue();
            return result == -1 ? -ERRNO.get().get(ValueLayout.JAVA_INT, 0) : result;
        } catch (Throwable e) {
            throw new AssertionError("a call into libc throws nothing", e);
        }
    }

    private static MethodHandle function(String name, MemoryLayout result, int words) {
        return CLibrary.function(name, CLibrary.words(result, words), Linker.Option.captureCallState("errno"));
    }
}
