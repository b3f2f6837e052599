// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.precompile;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Optional;
import java.util.function.UnaryOperator;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.bouncycastle.crypto.digests.RIPEMD160Digest;

/** SHA-256, RIPEMD-160 and identity, at addresses 2 to 4. They are priced per word and never fail. */
final class Digest implements Precompile {
    private final long baseGas;
    private final long wordGas;
    private final UnaryOperator<Bytes> function;

    private Digest(long baseGas, long wordGas, UnaryOperator<Bytes> function) {
        this.baseGas = baseGas;
        this.wordGas = wordGas;
        this.function = function;
    }

    static Precompile sha256() {
        return new Digest(60, 12, Digest::sha256);
    }

    /** The 20-byte digest is left-padded to a word. */
    static Precompile ripemd160() {
        return new Digest(600, 120, Digest::ripemd160);
    }

    static Precompile identity() {
        return new Digest(15, 3, input -> input);
    }

    @Override
    public long gas(Bytes input) {
        return baseGas + wordGas * ((input.size() + Word.BYTES - 1) / Word.BYTES);
    }

    @Override
    public Optional<Bytes> run(Bytes input) {
        return Optional.of(function.apply(input));
    }

    private static Bytes sha256(Bytes input) {
        try {
            return Bytes.wrap(MessageDigest.getInstance("SHA-256").digest(input.shared()));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }

    private static Bytes ripemd160(Bytes input) {
        RIPEMD160Digest digest = new RIPEMD160Digest();
        digest.update(input.shared(), 0, input.size());
        byte[] out = new byte[Word.BYTES];
        digest.doFinal(out, Word.BYTES - digest.getDigestSize());
        return Bytes.wrap(out);
    }
}
