// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.translation;

import static java.lang.classfile.Opcode.LADD;
import static java.lang.classfile.Opcode.LAND;
import static java.lang.classfile.Opcode.LMUL;
import static java.lang.classfile.Opcode.LOR;
import static java.lang.classfile.Opcode.LSHL;
import static java.lang.classfile.Opcode.LSUB;
import static java.lang.classfile.Opcode.LUSHR;
import static java.lang.classfile.Opcode.LXOR;

import java.lang.classfile.Opcode;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.util.function.LongBinaryOperator;

/** Emits inline arithmetic on the limbs of words, and folds constant limbs where it can. */
final class WordArithmetic {
    private static final int LIMBS = 4;
    private static final int LIMB_BITS = 64;
    private static final String ARITHMETIC = "Arithmetic";
    private static final String COMPARISON = "WordComparison";
    private static final MethodTypeDesc OF_ONE = longs(1);
    private static final MethodTypeDesc OF_TWO = longs(2);
    private static final MethodTypeDesc OF_THREE = longs(3);
    private static final MethodTypeDesc OF_WORDS = longs(2 * LIMBS);

    private final MethodWriter out;

    WordArithmetic(MethodWriter out) {
        this.out = out;
    }

    private static MethodTypeDesc longs(int count) {
        return MethodTypeDesc.of(ConstantDescs.CD_long, java.util.Collections.nCopies(count, ConstantDescs.CD_long));
    }

    Limb[] and(Limb[] a, Limb[] b) {
        return each(a, b, LAND, (x, y) -> x & y, 0, -1);
    }

    Limb[] or(Limb[] a, Limb[] b) {
        return each(a, b, LOR, (x, y) -> x | y, -1, 0);
    }

    Limb[] xor(Limb[] a, Limb[] b) {
        Limb[] result = new Limb[LIMBS];
        for (int i = 0; i < LIMBS; i++) {
            result[i] = xor(a[i], b[i]);
        }
        return result;
    }

    Limb[] not(Limb[] a) {
        Limb ones = Limb.constant(-1);
        return xor(a, new Limb[] {ones, ones, ones, ones});
    }

    private Limb xor(Limb a, Limb b) {
        return a.isZero() ? b : b.isZero() ? a : combine(a, b, LXOR, (x, y) -> x ^ y);
    }

    /** Combines limb by limb. An operand equal to {@code absorbing} or {@code neutral} needs no instruction. */
    private Limb[] each(Limb[] a, Limb[] b, Opcode opcode, LongBinaryOperator known, long absorbing, long neutral) {
        Limb[] result = new Limb[LIMBS];
        for (int i = 0; i < LIMBS; i++) {
            if (a[i].is(absorbing) || b[i].is(neutral)) {
                result[i] = a[i];
            } else if (b[i].is(absorbing) || a[i].is(neutral)) {
                result[i] = b[i];
            } else {
                result[i] = combine(a[i], b[i], opcode, known);
            }
        }
        return result;
    }

    private Limb combine(Limb a, Limb b, Opcode opcode, LongBinaryOperator known) {
        if (a.isConstant() && b.isConstant()) {
            return Limb.constant(known.applyAsLong(a.value(), b.value()));
        }
        out.load(a);
        out.load(b);
        out.plain(opcode);
        return out.keep();
    }

    Limb[] add(Limb[] a, Limb[] b) {
        return chain(a, b, LADD, "carry");
    }

    Limb[] subtract(Limb[] a, Limb[] b) {
        return chain(a, b, LSUB, "borrow");
    }

    /** Adds or subtracts limb by limb, with carry. */
    private Limb[] chain(Limb[] a, Limb[] b, Opcode opcode, String carried) {
        Limb[] result = new Limb[LIMBS];
        Limb carry = Limb.ZERO;
        for (int i = 0; i < LIMBS; i++) {
            if (b[i].isZero() && carry.isZero()) {
                result[i] = a[i];
                continue;
            }
            if (opcode == LADD && a[i].isZero() && (b[i].isZero() || carry.isZero())) {
                result[i] = carry.isZero() ? b[i] : carry;
                carry = Limb.ZERO;
                continue;
            }
            out.load(a[i]);
            out.load(b[i]);
            out.plain(opcode);
            if (!carry.isZero()) {
                out.load(carry);
                out.plain(opcode);
            }
            result[i] = out.keep();
            if (i < LIMBS - 1) {
                out.load(a[i]);
                out.load(b[i]);
                out.load(result[i]);
                out.call(ARITHMETIC, carried, OF_THREE);
                carry = out.keep();
            }
        }
        return result;
    }

    /** Multiplies two numbers below 2^64. */
    Limb[] multiplySmall(Limb a, Limb b) {
        out.load(a);
        out.load(b);
        out.plain(LMUL);
        Limb low = out.keep();
        out.load(a);
        out.load(b);
        out.call(ARITHMETIC, "multiplyHigh", OF_TWO);
        return new Limb[] {low, out.keep(), Limb.ZERO, Limb.ZERO};
    }

    static boolean isSmall(Limb[] a) {
        return a[1].isZero() && a[2].isZero() && a[3].isZero();
    }

    /** Pushes the OR of the limbs on the JVM stack. */
    void gather(Limb... limbs) {
        boolean isFirst = true;
        for (Limb limb : limbs) {
            if (!limb.isZero()) {
                out.load(limb);
                if (!isFirst) {
                    out.plain(LOR);
                }
                isFirst = false;
            }
        }
        if (isFirst) {
            out.constant(0);
        }
    }

    Limb[] isZero(Limb[] a) {
        gather(a);
        out.call(COMPARISON, "isZero", OF_ONE);
        return flag();
    }

    Limb[] isEqual(Limb[] a, Limb[] b) {
        return isZero(xor(a, b));
    }

    Limb[] isBelow(Limb[] a, Limb[] b) {
        if (isSmall(a) && isSmall(b)) {
            out.load(a[0]);
            out.load(b[0]);
            out.call(ARITHMETIC, "below", OF_TWO);
            return flag();
        }
        return compare(a, b, "isBelow");
    }

    Limb[] isBelowSigned(Limb[] a, Limb[] b) {
        return compare(a, b, "isBelowSigned");
    }

    private Limb[] compare(Limb[] a, Limb[] b, String method) {
        for (int i = LIMBS - 1; i >= 0; i--) {
            out.load(a[i]);
        }
        for (int i = LIMBS - 1; i >= 0; i--) {
            out.load(b[i]);
        }
        out.call(COMPARISON, method, OF_WORDS);
        return flag();
    }

    private Limb[] flag() {
        return new Limb[] {out.keep(), Limb.ZERO, Limb.ZERO, Limb.ZERO};
    }

    Limb[] shiftLeft(Limb[] a, int bits) {
        Limb[] result = new Limb[LIMBS];
        int limbs = bits / LIMB_BITS;
        for (int i = 0; i < LIMBS; i++) {
            Limb high = i >= limbs ? a[i - limbs] : Limb.ZERO;
            Limb low = i > limbs ? a[i - limbs - 1] : Limb.ZERO;
            result[i] = bits % LIMB_BITS == 0 ? high : join(high, low, bits % LIMB_BITS);
        }
        return result;
    }

    Limb[] shiftRight(Limb[] a, int bits) {
        Limb[] result = new Limb[LIMBS];
        int limbs = bits / LIMB_BITS;
        for (int i = 0; i < LIMBS; i++) {
            Limb low = i + limbs < LIMBS ? a[i + limbs] : Limb.ZERO;
            Limb high = i + limbs + 1 < LIMBS ? a[i + limbs + 1] : Limb.ZERO;
            result[i] = bits % LIMB_BITS == 0 ? low : join(high, low, LIMB_BITS - bits % LIMB_BITS);
        }
        return result;
    }

    /** Returns the upper half of two limbs shifted left by 1 to 63 bits. */
    private Limb join(Limb high, Limb low, int bits) {
        Limb upper = shift(high, bits, LSHL, (x, by) -> x << by);
        Limb lower = shift(low, LIMB_BITS - bits, LUSHR, (x, by) -> x >>> by);
        return upper.isZero() ? lower : lower.isZero() ? upper : combine(upper, lower, LOR, (x, y) -> x | y);
    }

    private Limb shift(Limb a, int bits, Opcode opcode, LongBinaryOperator known) {
        if (a.isConstant()) {
            return Limb.constant(known.applyAsLong(a.value(), bits));
        }
        out.load(a);
        out.number(bits);
        out.plain(opcode);
        return out.keep();
    }
}
