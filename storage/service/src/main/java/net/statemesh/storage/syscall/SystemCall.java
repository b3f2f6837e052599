// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.syscall;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.Locale;
import net.statemesh.machine.CLibrary;
import net.statemesh.machine.Parts;

/**
 * Makes Linux system calls on x86-64 by number, because the C library has no functions for io_uring or, before glibc
 * 2.36, for pidfds.
 */
@SuppressWarnings("restricted") // syscall(2) takes and returns machine words
public enum SystemCall {
    WRITE(1),
    OPEN(2),
    CLOSE(3),
    MMAP(9),
    MUNMAP(11),
    FCNTL(72),
    EVENTFD2(290),
    IO_URING_SETUP(425),
    IO_URING_ENTER(426),
    PIDFD_OPEN(434),
    PIDFD_GETFD(438);

    public static final int CLOSE_ON_EXEC = 02000000;
    public static final int READABLE = 1;
    public static final int READABLE_AND_WRITABLE = 3;

    private static final int READ_WRITE = 2;
    private static final int SHARED = 1;
    private static final int PRIVATE_ANONYMOUS = 0x22;
    private static final int EINTR = 4;
    private static final int WORDS = 6;
    private static final MethodHandle CALL = CLibrary.function(
                    "syscall",
                    CLibrary.words(ValueLayout.JAVA_LONG, 1 + WORDS),
                    Linker.Option.firstVariadicArg(1),
                    Linker.Option.captureCallState("errno"))
            .asSpreader(long[].class, WORDS);

    private final long number;

    SystemCall(long number) {
        this.number = number;
    }

    /** Makes the call, and retries it if a signal interrupts it. */
    public long call(long... arguments) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment state = arena.allocate(Linker.Option.captureStateLayout());
            while (true) {
                long result = once(state, Arrays.copyOf(arguments, WORDS));
                if (result != -1) {
                    return result;
                }
                int errno = state.get(ValueLayout.JAVA_INT, 0);
                if (errno != EINTR) {
                    throw new IOException(name().toLowerCase(Locale.ROOT) + " failed with errno " + errno);
                }
            }
        }
    }

    private long once(MemorySegment state, long[] words) {
        try {
            return (long) CALL.invokeExact(state, number, words);
        } catch (Throwable e) {
            throw new AssertionError("a call into libc throws nothing", e);
        }
    }

    /** Makes a call that returns a file descriptor, which is closed with {@code owner}. */
    public int descriptor(Parts owner, long... arguments) throws IOException {
        int descriptor = (int) call(arguments);
        owner.keep(() -> CLOSE.call(descriptor));
        return descriptor;
    }

    public static int open(Parts owner, String path) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            return OPEN.descriptor(owner, arena.allocateFrom(path).address(), READ_WRITE | CLOSE_ON_EXEC);
        }
    }

    /**
     * Maps memory that only this thread may access. The descriptor -1 maps anonymous memory, whose pages are allocated
     * on first use.
     */
    @SuppressWarnings("MustBeClosedChecker") // The owner closes the arena.
    public static MemorySegment map(Parts owner, int descriptor, long offset, long bytes, int protection)
            throws IOException {
        long address = MMAP.call(0, bytes, protection, descriptor < 0 ? PRIVATE_ANONYMOUS : SHARED, descriptor, offset);
        owner.keep(() -> MUNMAP.call(address, bytes));
        return MemorySegment.ofAddress(address).reinterpret(bytes, owner.keep(Arena.ofConfined()), null);
    }
}
