// SPDX-License-Identifier: Apache-2.0
package net.statemesh.vdf;

import java.math.BigInteger;

/** A negative prime discriminant D with |D| = 7 mod 8, which defines a class group of unknown order. */
public final class Discriminant {
    /** The minimum length of |D|, useful only in tests. */
    public static final int MIN_BITS = 5;
    /** The maximum length of |D|, which bounds a verifier's work. */
    public static final int MAX_BITS = 4096;

    private final BigInteger absolute;

    private Discriminant(BigInteger absolute) {
        this.absolute = absolute;
    }

    /**
     * Returns the discriminant -n.
     *
     * @throws IllegalArgumentException unless n is a prime of {@value #MIN_BITS} to {@value #MAX_BITS} bits with n
     *     = 7 mod 8
     */
    public static Discriminant of(BigInteger n) {
        if (n.signum() <= 0 || n.bitLength() < MIN_BITS || n.bitLength() > MAX_BITS) {
            throw new IllegalArgumentException(
                    "|D| has " + n.bitLength() + " bits; " + MIN_BITS + " to " + MAX_BITS + " are accepted");
        }
        if ((n.intValue() & 7) != 7 || !Primality.isProbablePrime(n)) {
            throw new IllegalArgumentException("|D| = " + n.toString(16) + " (hex) is not a prime that is 7 modulo 8");
        }
        return new Discriminant(n);
    }

    /**
     * Derives a discriminant from a seed. This takes about a second at 2048 bits.
     *
     * @throws IllegalArgumentException if bits is below {@value DiscriminantSearch#MIN_BITS} or above
     *     {@value #MAX_BITS}
     */
    public static Discriminant fromSeed(byte[] seed, int bits) {
        if (bits < DiscriminantSearch.MIN_BITS || bits > MAX_BITS) {
            throw new IllegalArgumentException("a discriminant of " + bits + " bits was asked for; "
                    + DiscriminantSearch.MIN_BITS + " to " + MAX_BITS + " are accepted");
        }
        return new Discriminant(DiscriminantSearch.find(seed, bits));
    }

    public BigInteger absolute() {
        return absolute;
    }

    public BigInteger value() {
        return absolute.negate();
    }

    public int bits() {
        return absolute.bitLength();
    }

    /** Returns (1, 1, (1 - D) / 4). */
    public Form identity() {
        return new Form(
                BigInteger.ONE, BigInteger.ONE, absolute.add(BigInteger.ONE).shiftRight(2));
    }

    /** Returns the usual input, the reduced form (2, 1, (1 - D) / 8), which exists because D = 1 mod 8. */
    public Form generator() {
        return new Form(
                BigInteger.TWO, BigInteger.ONE, absolute.add(BigInteger.ONE).shiftRight(3));
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Discriminant that && absolute.equals(that.absolute);
    }

    @Override
    public int hashCode() {
        return absolute.hashCode();
    }

    @Override
    public String toString() {
        return "-" + absolute.toString(16);
    }
}
