// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.ublk;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.machine.Parts;
import net.statemesh.storage.syscall.SystemCall;

/**
 * A single-threaded io_uring with the two operations that ublk needs. Operations in flight must not exceed its size.
 */
final class Ring {
    private static final int PARAMETERS_BYTES = 120;
    private static final int FLAGS_AT = 8;
    private static final int SUBMITTED_TAIL_AT = 44;
    private static final int SUBMITTED_ARRAY_AT = 64;
    private static final int COMPLETED_HEAD_AT = 80;
    private static final int COMPLETED_TAIL_AT = 84;
    private static final int COMPLETIONS_AT = 100;
    private static final int SETUP_SQE128 = 1 << 10;
    private static final int ENTER_GETEVENTS = 1;
    private static final long ENTRIES_OFFSET = 0x1000_0000;
    private static final long ENTRY_BYTES = 128;
    private static final int TAG_AT = 32;
    private static final int COMMAND_AT = 48;
    private static final long COMPLETION_BYTES = 16;
    private static final byte READ = 22;
    private static final byte URING_CMD = 46;
    private static final VarHandle COUNTER = ValueLayout.JAVA_INT.varHandle();

    /** A negative result is an errno. */
    record Completion(int tag, int result) {}

    private final int size;
    private final int descriptor;
    private final MemorySegment parameters;
    private final MemorySegment rings;
    private final MemorySegment entries;
    private int prepared;
    private int submitted;
    private int completed;

    /** Creates a ring. The size must be a power of two. */
    @SuppressWarnings("MustBeClosedChecker") // The owner closes the arena.
    Ring(Parts owner, int size) throws IOException {
        this.size = size;
        parameters = owner.keep(Arena.ofConfined()).allocate(PARAMETERS_BYTES, Long.BYTES);
        parameters.set(ValueLayout.JAVA_INT, FLAGS_AT, SETUP_SQE128);
        descriptor = SystemCall.IO_URING_SETUP.descriptor(owner, size, parameters.address());
        long ringsBytes = Math.max(
                fieldOffset(SUBMITTED_ARRAY_AT) + (long) size * Integer.BYTES,
                fieldOffset(COMPLETIONS_AT) + 2 * COMPLETION_BYTES * size);
        rings = SystemCall.map(owner, descriptor, 0, ringsBytes, SystemCall.READABLE_AND_WRITABLE);
        entries =
                SystemCall.map(owner, descriptor, ENTRIES_OFFSET, size * ENTRY_BYTES, SystemCall.READABLE_AND_WRITABLE);
        for (int i = 0; i < size; i++) {
            rings.asSlice(fieldOffset(SUBMITTED_ARRAY_AT)).setAtIndex(ValueLayout.JAVA_INT, i, i);
        }
    }

    static ByteBuffer fields(MemorySegment struct) {
        return struct.asByteBuffer().order(ByteOrder.nativeOrder());
    }

    /** Returns the buffer into which the caller writes the driver's struct. */
    ByteBuffer command(int tag, int file, int command) {
        return entry(URING_CMD, tag, file).putInt(command).position(COMMAND_AT);
    }

    void read(int tag, int file, MemorySegment into) {
        entry(READ, tag, file).putLong(0).putLong(into.address()).putInt((int) into.byteSize());
    }

    private ByteBuffer entry(byte operation, int tag, int file) {
        return fields(entries.asSlice((prepared++ & (size - 1)) * ENTRY_BYTES, ENTRY_BYTES)
                        .fill((byte) 0))
                .putLong(TAG_AT, tag)
                .put(operation)
                .position(Integer.BYTES)
                .putInt(file);
    }

    /** Submits the prepared entries, and waits for at least one completion. */
    List<Completion> await() throws IOException {
        COUNTER.setRelease(rings, fieldOffset(SUBMITTED_TAIL_AT), prepared);
        List<Completion> all = new ArrayList<>();
        while (all.isEmpty()) {
            submitted += (int) SystemCall.IO_URING_ENTER.call(descriptor, prepared - submitted, 1, ENTER_GETEVENTS);
            while (completed != (int) COUNTER.getAcquire(rings, fieldOffset(COMPLETED_TAIL_AT))) {
                long at = fieldOffset(COMPLETIONS_AT) + (completed++ & (2 * size - 1)) * COMPLETION_BYTES;
                all.add(new Completion(
                        (int) rings.get(ValueLayout.JAVA_LONG, at), rings.get(ValueLayout.JAVA_INT, at + Long.BYTES)));
            }
        }
        COUNTER.setRelease(rings, fieldOffset(COMPLETED_HEAD_AT), completed);
        return all;
    }

    /** Returns a field's offset in the rings, as reported by the kernel. */
    private long fieldOffset(int parameterAt) {
        return parameters.get(ValueLayout.JAVA_INT, parameterAt);
    }
}
