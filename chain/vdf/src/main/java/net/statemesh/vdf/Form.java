// SPDX-License-Identifier: Apache-2.0
package net.statemesh.vdf;

import java.math.BigInteger;

/**
 * The binary quadratic form a x² + b x y + c y². The constructor accepts any coefficients, so a form need not be
 * reduced.
 */
public record Form(BigInteger a, BigInteger b, BigInteger c) {
    public BigInteger discriminant() {
        return b.multiply(b).subtract(a.multiply(c).shiftLeft(2));
    }

    /**
     * Returns whether -a &lt; b &lt;= a &lt;= c, with b &gt;= 0 if a = c. Each class of positive definite forms has
     * exactly one such form.
     */
    public boolean isReduced() {
        int ends = a.compareTo(c);
        return a.signum() > 0
                && b.abs().compareTo(a) <= 0
                && ends <= 0
                && !(b.signum() < 0 && (ends == 0 || b.negate().equals(a)));
    }

    /** Returns the inverse, which is reduced if this form is. */
    public Form inverse() {
        return a.equals(b) || a.equals(c) ? this : new Form(a, b.negate(), c);
    }
}
