// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.interpreter;

import net.statemesh.evm.translation.Handover;

/** Helpers that translated code calls on the limbs of words. Comparisons return 1 or 0. */
final class WordComparison {
    private WordComparison() {}

    static long isZero(long bits) {
        return bits == 0 ? 1 : 0;
    }

    static long isBelow(long a3, long a2, long a1, long a0, long b3, long b2, long b1, long b0) {
        if (a3 != b3) {
            return Arithmetic.below(a3, b3);
        }
        if (a2 != b2) {
            return Arithmetic.below(a2, b2);
        }
        return a1 != b1 ? Arithmetic.below(a1, b1) : Arithmetic.below(a0, b0);
    }

    static long isBelowSigned(long a3, long a2, long a1, long a0, long b3, long b2, long b1, long b0) {
        return isBelow(a3 ^ Long.MIN_VALUE, a2, a1, a0, b3 ^ Long.MIN_VALUE, b2, b1, b0);
    }

    /** Resolves a dynamic jump to its block, or to {@link Handover#INVALID_JUMP}. */
    static int jump(Frame f, long high, long low) {
        return high == 0 && f.code.isJumpDestination(low) ? (int) low + 1 : Handover.INVALID_JUMP;
    }
}
