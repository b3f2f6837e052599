// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.precompile;

import java.math.BigInteger;
import java.util.Optional;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.math.ec.ECPoint;

/**
 * Address 0x100 (EIP-7951) verifies an ECDSA signature on P-256. Input: hash, r, s, and the key's x and y. Output: the
 * word 1. With invalid input, the call succeeds with no output.
 */
final class P256Verification implements Precompile {
    private static final long GAS = 6_900;
    private static final int INPUT_BYTES = 5 * Word.BYTES;
    private static final ECDomainParameters CURVE = new ECDomainParameters(CustomNamedCurves.getByName("secp256r1"));
    private static final Bytes VALID = Bytes.wrap(Word.ONE.toBytes());

    @Override
    public long gas(Bytes input) {
        return GAS;
    }

    @Override
    public Optional<Bytes> run(Bytes input) {
        return Optional.of(input.size() == INPUT_BYTES && isValid(input) ? VALID : Bytes.EMPTY);
    }

    private static boolean isValid(Bytes input) {
        ECPoint key;
        try {
            key = CURVE.getCurve().validatePoint(number(input, 3), number(input, 4));
        } catch (IllegalArgumentException notOnCurve) {
            return false;
        }
        ECDSASigner verifier = new ECDSASigner();
        verifier.init(false, new ECPublicKeyParameters(key, CURVE));
        return verifier.verifySignature(InputWords.bytes(input, 0, Word.BYTES), number(input, 1), number(input, 2));
    }

    private static BigInteger number(Bytes input, int index) {
        return new BigInteger(1, input.shared(), index * Word.BYTES, Word.BYTES);
    }
}
