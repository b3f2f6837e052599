// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.crypto.SignatureRecovery;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;

/** Signatures of text as wallets create them with {@code personal_sign} (EIP-191): r, s and v in hexadecimal. */
public final class SignedText {
    private static final Pattern SIGNATURE = Pattern.compile("0x(\\p{XDigit}{64})(\\p{XDigit}{64})(0[01]|1[bcBC])");
    private static final int FIRST_RECOVERY_ID = 27;

    private SignedText() {}

    public static String sign(SigningKey key, String text) {
        SigningKey.Signature signature = key.sign(digest(text));
        HexFormat hex = HexFormat.of();
        return "0x" + hex.formatHex(signature.r().toBytes())
                + hex.formatHex(signature.s().toBytes()) + Integer.toHexString(FIRST_RECOVERY_ID + signature.yParity());
    }

    /** Returns empty for a malformed signature, and an unrelated address for the signature of another text. */
    public static Optional<Address> signer(String text, String signature) {
        Matcher parts = SIGNATURE.matcher(signature);
        if (!parts.matches()) {
            return Optional.empty();
        }
        int yParity = HexFormat.fromHexDigits(parts.group(3)) % FIRST_RECOVERY_ID;
        return SignatureRecovery.fastest()
                .recover(digest(text), yParity, Word.ofHex("0x" + parts.group(1)), Word.ofHex("0x" + parts.group(2)));
    }

    public static Word digest(String text) {
        return Keccak256.hash(("\031Ethereum Signed Message:\n" + text.getBytes(UTF_8).length + text).getBytes(UTF_8));
    }
}
