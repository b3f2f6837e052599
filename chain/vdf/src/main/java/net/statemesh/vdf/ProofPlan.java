// SPDX-License-Identifier: Apache-2.0
package net.statemesh.vdf;

/**
 * Selects the powers that an evaluation stores for its proof. The exponent 2^T / B is read in digits, and x^(2^(i ·
 * digitBits · spacing)) is stored for every i.
 *
 * @param digitBits bits per digit, at most {@value #MAX_DIGIT_BITS}
 * @param spacing digits between stored powers; more saves memory and costs time
 * @param squares whether their squares are stored too, which doubles the memory and saves a third of the buckets
 */
record ProofPlan(int digitBits, long spacing, boolean squares) {
    /** The memory budget for stored powers. */
    static final long MEMORY_BYTES = 56L << 20;

    static final int MAX_DIGIT_BITS = 20;

    /** The plan with the fewest operations among those that fit {@link #MEMORY_BYTES}. */
    static ProofPlan of(long squarings, int discriminantBits) {
        ProofPlan best = new ProofPlan(1, squarings, false);
        for (int bits = 1; bits <= MAX_DIGIT_BITS; bits++) {
            for (long perDigit = 1; perDigit <= 2; perDigit++) {
                long mostKeptDigits = MEMORY_BYTES / (perDigit * FormCodec.length(discriminantBits));
                long spacing = Math.ceilDiv(Math.ceilDiv(squarings, bits), mostKeptDigits);
                ProofPlan plan = new ProofPlan(bits, Math.max(1, spacing), perDigit == 2);
                if (plan.operations(squarings) < best.operations(squarings)) {
                    best = plan;
                }
            }
        }
        return best;
    }

    /** Returns the squarings between stored powers, ignoring their squares. */
    long powerDistance() {
        return digitBits * spacing;
    }

    /** Returns the number of squarings at which a power is stored. */
    long position(int index) {
        return squares ? (index >> 1) * powerDistance() + (index & 1) : index * powerDistance();
    }

    /** Counts the powers stored before this position, including x. */
    long powers(long squarings) {
        long powers = Math.ceilDiv(squarings, powerDistance());
        return squares ? powers + Math.ceilDiv(Math.max(0, squarings - 1), powerDistance()) : powers;
    }

    /** Returns the index of the stored power for a lane's digit with this nonzero value. */
    int power(int digit, int value) {
        return squares ? 2 * digit + halvings(value) : digit;
    }

    /** Returns the bucket: the magnitude of that power's exponent. */
    int bucket(int value) {
        return Math.abs(value) >> halvings(value);
    }

    /** Signed digits halve the number of buckets. */
    int highestBucket() {
        return 1 << (digitBits - 1);
    }

    /** Estimates a proof's compositions and squarings. A bucket's first power is only copied. */
    long operations(long squarings) {
        long buckets = squares ? 2 * highestBucket() / 3 + 1 : highestBucket();
        long placed = Math.ceilDiv(squarings, digitBits) - spacing * buckets;
        return Math.max(0, placed) + spacing * (2 * buckets + digitBits);
    }

    /**
     * Returns 1 for the values 2, 6, 8, 10, …, which use the stored square with half the exponent and need no bucket.
     */
    private int halvings(int value) {
        return squares ? Integer.numberOfTrailingZeros(value) & 1 : 0;
    }
}
