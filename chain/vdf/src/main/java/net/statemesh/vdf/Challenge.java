// SPDX-License-Identifier: Apache-2.0
package net.statemesh.vdf;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;

/**
 * The challenge prime B of a proof: one of {@value #CANDIDATES} 264-bit candidates derived from the statement and
 * output. The prover records a prime candidate's index in the proof. The verifier tests only that one, so an invalid
 * proof costs no more than a valid one. See {@code docs/internals/vdf.md}.
 *
 * @param number the candidate's index
 */
record Challenge(int number, BigInteger prime) {
    static final int BITS = 264;
    /** One candidate in 91.5 is prime, so the probability of none is e^-44, about 2^-64. */
    static final int CANDIDATES = 4096;

    private static final byte[] TAG = "StateMesh VDF challenge 1\n".getBytes(StandardCharsets.US_ASCII);

    /** Returns the first prime candidate, if any. */
    static Optional<Challenge> first(Statement statement, byte[] input, byte[] output) {
        MessageDigest sha256 = CounterHash.sha256();
        byte[] transcript = transcript(sha256, statement, input, output);
        for (int number = 0; number < CANDIDATES; number++) {
            BigInteger candidate = candidate(sha256, transcript, number);
            if (Primality.isProbablePrime(candidate)) {
                return Optional.of(new Challenge(number, candidate));
            }
        }
        return Optional.empty();
    }

    /**
     * Returns the given candidate, or empty if it is composite or the number is too large. The number is never
     * negative.
     */
    static Optional<Challenge> of(Statement statement, byte[] input, byte[] output, int number) {
        if (number >= CANDIDATES) {
            return Optional.empty();
        }
        MessageDigest sha256 = CounterHash.sha256();
        BigInteger candidate = candidate(sha256, transcript(sha256, statement, input, output), number);
        return Primality.isProbablePrime(candidate) ? Optional.of(new Challenge(number, candidate)) : Optional.empty();
    }

    /** SHA-256(tag | u16 bits | |D| | u64 squarings | input | output | u8 key length | key). */
    private static byte[] transcript(MessageDigest sha256, Statement statement, byte[] input, byte[] output) {
        sha256.update(TAG);
        sha256.update(statement.header().array());
        sha256.update(input);
        sha256.update(output);
        ByteBuffer key = ByteBuffer.allocate(1 + statement.keyLength());
        key.put((byte) statement.keyLength());
        statement.writeKey(key);
        sha256.update(key.array());
        return sha256.digest();
    }

    /**
     * The first 33 bytes of SHA-256(transcript | u32 2i) | SHA-256(transcript | u32 2i + 1), top and bottom bit set.
     */
    private static BigInteger candidate(MessageDigest sha256, byte[] transcript, int i) {
        byte[] bytes = new byte[BITS / Byte.SIZE];
        byte[] first = block(sha256, transcript, 2 * i);
        byte[] second = block(sha256, transcript, 2 * i + 1);
        System.arraycopy(first, 0, bytes, 0, first.length);
        System.arraycopy(second, 0, bytes, first.length, bytes.length - first.length);
        bytes[0] |= (byte) 0x80;
        bytes[bytes.length - 1] |= 1;
        return new BigInteger(1, bytes);
    }

    private static byte[] block(MessageDigest sha256, byte[] transcript, int counter) {
        byte[] in = Arrays.copyOf(transcript, transcript.length + Integer.BYTES);
        ByteBuffer.wrap(in).putInt(transcript.length, counter);
        return sha256.digest(in);
    }
}
