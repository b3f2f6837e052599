// SPDX-License-Identifier: Apache-2.0
package net.statemesh.vdf;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BOOLEAN;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * Calls the squaring and composition in {@code forms.c}, which handle only the common case. They work on off-heap
 * copies, so the calls need not be critical and never delay a safepoint. Not thread-safe.
 */
final class NativeForms {
    // the layout of `number` in number.h, and of `form`, which is three of them
    private static final int COEFFICIENT_LIMBS = 34;
    private static final long CAPACITY_LIMBS = 4 * COEFFICIENT_LIMBS + 16;
    private static final long SIGN_OFFSET = 4;
    private static final long LIMBS_OFFSET = 8;
    private static final long NUMBER_BYTES = LIMBS_OFFSET + CAPACITY_LIMBS * Long.BYTES;
    private static final long A = 0;
    private static final long B = NUMBER_BYTES;
    private static final long C = 2 * NUMBER_BYTES;
    private static final long FORM_BYTES = 3 * NUMBER_BYTES;

    private static final MethodHandle SQUARE =
            FormsLibrary.function("forms_square", FunctionDescriptor.of(JAVA_LONG, ADDRESS, JAVA_LONG, JAVA_INT));
    private static final MethodHandle MULTIPLY =
            FormsLibrary.function("forms_multiply", FunctionDescriptor.of(JAVA_BOOLEAN, ADDRESS, ADDRESS, JAVA_INT));

    private final int floorBits;
    private final MemorySegment form;
    private final MemorySegment other;

    /** The partial gcd stops at {@code floorBits}, about a quarter of the discriminant's bits. */
    NativeForms(int floorBits) {
        this.floorBits = floorBits;
        Arena arena = Arena.ofAuto();
        form = arena.allocate(FORM_BYTES, Long.BYTES);
        other = arena.allocate(FORM_BYTES, Long.BYTES);
    }

    /** Squares f up to {@code times} times and returns the count. It stops before an unsupported case. */
    long square(MutableForm f, long times) {
        if (!write(f)) {
            return 0;
        }
        long done;
        try {
            done = (long) SQUARE.invokeExact(form, times, floorBits);
        } catch (Throwable e) {
            throw new AssertionError("forms_square cannot fail", e);
        }
        read(f);
        return done;
    }

    /** Works like {@link Nucomp#multiply}, but returns false and leaves r unchanged in an unsupported case. */
    boolean multiply(MutableForm r, MutableForm f, MutableForm h, boolean inverse) {
        if (!write(f) || !write(h.a, other, A) || !write(h.b, other, B)) {
            return false;
        }
        other.set(JAVA_BOOLEAN, B + SIGN_OFFSET, h.b.negative ^ inverse);
        boolean done;
        try {
            done = (boolean) MULTIPLY.invokeExact(form, other, floorBits);
        } catch (Throwable e) {
            throw new AssertionError("forms_multiply cannot fail", e);
        }
        if (done) {
            read(r);
        }
        return done;
    }

    private boolean write(MutableForm f) {
        return write(f.a, form, A) && write(f.b, form, B) && write(f.c, form, C);
    }

    /** Rejects a number that is too long. The C code's memory safety depends on this check. */
    private static boolean write(Register x, MemorySegment target, long offset) {
        if (x.size > COEFFICIENT_LIMBS) {
            return false;
        }
        target.set(JAVA_INT, offset, x.size);
        target.set(JAVA_BOOLEAN, offset + SIGN_OFFSET, x.negative);
        MemorySegment.copy(x.limbs, 0, target, JAVA_LONG, offset + LIMBS_OFFSET, x.size);
        return true;
    }

    private void read(MutableForm f) {
        read(f.a, A);
        read(f.b, B);
        read(f.c, C);
    }

    private void read(Register x, long offset) {
        int size = form.get(JAVA_INT, offset);
        MemorySegment.copy(form, JAVA_LONG, offset + LIMBS_OFFSET, x.limbs, 0, size);
        x.size = size;
        x.negative = size > 0 && form.get(JAVA_BOOLEAN, offset + SIGN_OFFSET);
    }
}
