// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.precompile;

import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.vdf.Discriminant;
import net.statemesh.vdf.Form;
import net.statemesh.vdf.Statement;
import net.statemesh.vdf.Verifier;

/**
 * Verifies a Time Tower proof. The output word is 1 for a valid proof of the statement, and 0 for any other input.
 *
 * <p>Input, big-endian: u16 n, the bit length of |D|; |D| in ceil(n / 8) bytes; x as a and (b - 1) / 2 (two's
 * complement), each in ceil(n / 16) bytes; u64 squarings; u8 k; a key of k bytes; the proof.
 * {@code docs/internals/evm.md} explains the prices.
 */
public final class VdfVerification implements Precompile {
    /** "VDF" in ASCII. */
    public static final Address ADDRESS = new Address(0, 0, 0x564446);

    private static final long BASE_GAS = 120_000;
    /** Multiplied by the square of the discriminant's length in 64-bit limbs. */
    private static final long VERIFICATION_GAS = 220;
    /** Multiplied by the cube of that length, if |D| needs a primality test. */
    private static final long PRIMALITY_GAS = 150;

    private static final Bytes TRUE = Bytes.wrap(Word.ONE.toBytes());
    private static final Bytes FALSE = Bytes.wrap(Word.ZERO.toBytes());

    private final Map<BigInteger, Discriminant> known;
    private final Map<BigInteger, Verifier> verifiers;

    /**
     * Creates the precompile. Known discriminants skip the primality test. If there are any, the instance is not
     * thread-safe.
     */
    public VdfVerification(List<Discriminant> known) {
        this.known = known.stream().collect(Collectors.toUnmodifiableMap(Discriminant::absolute, each -> each));
        verifiers = known.stream().collect(Collectors.toUnmodifiableMap(Discriminant::absolute, Verifier::new));
    }

    @Override
    public long gas(Bytes input) {
        try {
            BigInteger absolute = absolute(ByteBuffer.wrap(input.shared()));
            long limbs = (absolute.bitLength() + Long.SIZE - 1L) / Long.SIZE;
            long verification = BASE_GAS + VERIFICATION_GAS * limbs * limbs;
            return known.containsKey(absolute) ? verification : verification + PRIMALITY_GAS * limbs * limbs * limbs;
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            return BASE_GAS;
        }
    }

    @Override
    public Optional<Bytes> run(Bytes input) {
        return Optional.of(isTrue(input) ? TRUE : FALSE);
    }

    private boolean isTrue(Bytes input) {
        try {
            ByteBuffer in = ByteBuffer.wrap(input.shared());
            BigInteger absolute = absolute(in);
            Discriminant discriminant = known.get(absolute);
            if (discriminant == null) {
                discriminant = Discriminant.of(absolute);
            }
            Form x = form(in, discriminant);
            long squarings = in.getLong();
            byte[] key = bytes(in, in.get() & 0xff);
            Statement statement = new Statement(discriminant, x, squarings, key);
            byte[] proof = bytes(in, in.remaining());
            if (proof.length > Verifier.MAX_PROOF_BYTES) {
                return false;
            }
            Verifier verifier = verifiers.get(absolute);
            return (verifier == null ? new Verifier(discriminant) : verifier).verify(statement, proof);
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            return false; // malformed input
        }
    }

    private static BigInteger absolute(ByteBuffer in) {
        int bits = Short.toUnsignedInt(in.getShort());
        if (bits < Discriminant.MIN_BITS || bits > Discriminant.MAX_BITS) {
            throw new IllegalArgumentException("the discriminant has " + bits + " bits");
        }
        BigInteger absolute = new BigInteger(1, bytes(in, (bits + 7) / 8));
        if (absolute.bitLength() != bits) {
            throw new IllegalArgumentException("the discriminant does not have its declared length");
        }
        return absolute;
    }

    /** Reads a and b, and derives c from 4ac = b^2 - D. */
    private static Form form(ByteBuffer in, Discriminant discriminant) {
        int half = (discriminant.bits() + 15) / 16;
        BigInteger a = new BigInteger(1, bytes(in, half));
        BigInteger b = new BigInteger(bytes(in, half)).shiftLeft(1).add(BigInteger.ONE);
        if (a.signum() == 0) {
            throw new IllegalArgumentException("a is zero");
        }
        BigInteger[] c = b.multiply(b).add(discriminant.absolute()).divideAndRemainder(a.shiftLeft(2));
        if (c[1].signum() != 0) {
            throw new IllegalArgumentException("no form of the discriminant has these a and b");
        }
        return new Form(a, b, c[0]);
    }

    private static byte[] bytes(ByteBuffer in, int length) {
        if (length > in.remaining()) {
            throw new BufferUnderflowException();
        }
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }
}
