// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.translation;

/**
 * One of a word's four longs during translation.
 *
 * @param value the constant, or the slot of its local variable
 */
record Limb(boolean isConstant, long value) {
    static final Limb ZERO = new Limb(true, 0);

    static Limb constant(long value) {
        return value == 0 ? ZERO : new Limb(true, value);
    }

    static Limb local(int slot) {
        return new Limb(false, slot);
    }

    boolean is(long constant) {
        return isConstant && value == constant;
    }

    boolean isZero() {
        return is(0);
    }
}
