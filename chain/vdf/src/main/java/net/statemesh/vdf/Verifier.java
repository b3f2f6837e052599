// SPDX-License-Identifier: Apache-2.0
package net.statemesh.vdf;

import java.math.BigInteger;
import java.util.Arrays;
import java.util.Optional;

/**
 * Verifies proofs over one discriminant. It reuses its registers and is not thread-safe.
 *
 * <p>Source: Wesolowski, "Efficient verifiable delay functions" (2019): π^B x^r = y with r = 2^T mod B.
 */
public final class Verifier {
    public static final int MAX_PROOF_BYTES = Proof.length(Discriminant.MAX_BITS, Statement.MAX_KEY_BYTES);

    private final ClassGroup group;
    private final FormCodec codec;
    private final MutableForm x;
    private final MutableForm y;
    private final MutableForm pi;
    private final MutableForm product;

    /** Uses libgmp if it is available, and pure Java otherwise. */
    public Verifier(Discriminant discriminant) {
        this(new ClassGroup(discriminant, Backend.fastestForVerifying()));
    }

    /** Takes exclusive ownership of the group. */
    public Verifier(ClassGroup group) {
        this.group = group;
        codec = new FormCodec(group);
        x = group.newForm();
        y = group.newForm();
        pi = group.newForm();
        product = group.newForm();
    }

    /**
     * Returns whether the bytes are a canonically encoded, valid proof of the statement. It never throws, and returns
     * false for a statement over another discriminant. A statement has one y but a valid proof for each prime challenge
     * candidate, so the bytes are not unique.
     */
    public boolean verify(Statement statement, byte[] proof) {
        if (!statement.discriminant().equals(group.discriminant()) || !Proof.matchesHeader(statement, proof)) {
            return false;
        }
        int outputOffset = Proof.outputOffset(statement);
        if (!codec.read(proof, outputOffset, y) || !codec.read(proof, outputOffset + codec.length(), pi)) {
            return false;
        }
        byte[] output = Arrays.copyOfRange(proof, outputOffset, outputOffset + codec.length());
        byte[] input = codec.encode(statement.input());
        Optional<Challenge> challenge = Challenge.of(statement, input, output, Proof.challengeNumber(statement, proof));
        if (challenge.isEmpty()) {
            return false;
        }
        x.set(statement.input());
        try {
            return holds(statement.squarings(), challenge.get().prime());
        } catch (CompositeDiscriminantException e) {
            return false; // no proof is valid over a composite discriminant
        }
    }

    /** Checks π^B x^r = y for reduced forms and a given B. */
    boolean holds(Form input, Form output, Form quotientPower, long squarings, BigInteger challenge) {
        x.set(input);
        y.set(output);
        pi.set(quotientPower);
        return holds(squarings, challenge);
    }

    private boolean holds(long squarings, BigInteger challenge) {
        BigInteger rest = BigInteger.TWO.modPow(BigInteger.valueOf(squarings), challenge);
        group.powerProduct(product, pi, challenge, x, rest);
        return product.sameAs(y);
    }
}
