// SPDX-License-Identifier: Apache-2.0
package net.statemesh.vdf;

import java.math.BigInteger;
import java.nio.ByteBuffer;

/**
 * A form derived from a seed, whose powers cannot be precomputed. Its a is a prime: the first {@value #PRIME_BITS} bits
 * of SHA-256(seed | u16 candidate), with the highest and the two lowest bits set. A power of a known form would be
 * insecure, because one evaluation would solve all seeds.
 *
 * <p>Source: Wesolowski, "Efficient verifiable delay functions" (2019), on hashing into class groups.
 *
 * @param candidate the index that, with b, lets a verifier run one primality test instead of the search
 */
public record HashedForm(int candidate, Form form) {
    /** The minimum discriminant length at which every such form is reduced. */
    public static final int MIN_BITS = 512;

    private static final int PRIME_BITS = 254;

    /** One in 176 is valid, so the probability of none is e^-372. */
    private static final int CANDIDATES = 1 << 16;

    /**
     * Returns the form of the first valid candidate.
     *
     * @throws IllegalArgumentException if the discriminant has fewer than {@value #MIN_BITS} bits
     */
    public static HashedForm of(Discriminant discriminant, byte[] seed) {
        if (discriminant.bits() < MIN_BITS) {
            throw new IllegalArgumentException(
                    "|D| has " + discriminant.bits() + " bits; at least " + MIN_BITS + " are accepted");
        }
        for (int candidate = 0; candidate < CANDIDATES; candidate++) {
            BigInteger a = number(seed, candidate);
            if (Primality.isProbablePrime(a)) {
                // a = 3 mod 4, so this is a square root of D if there is one
                BigInteger root =
                        discriminant.value().modPow(a.add(BigInteger.ONE).shiftRight(2), a);
                BigInteger b = root.testBit(0) ? root : a.subtract(root);
                BigInteger[] c = b.pow(2).add(discriminant.absolute()).divideAndRemainder(a.shiftLeft(2));
                if (c[1].signum() == 0) {
                    return new HashedForm(candidate, new Form(a, b, c[0]));
                }
            }
        }
        throw new IllegalStateException("no form among the candidates of a seed");
    }

    private static BigInteger number(byte[] seed, int candidate) {
        byte[] hash = CounterHash.sha256()
                .digest(ByteBuffer.allocate(seed.length + Short.BYTES)
                        .put(seed)
                        .putShort((short) candidate)
                        .array());
        return new BigInteger(1, hash)
                .shiftRight(hash.length * Byte.SIZE - PRIME_BITS)
                .setBit(PRIME_BITS - 1)
                .setBit(1)
                .setBit(0);
    }
}
