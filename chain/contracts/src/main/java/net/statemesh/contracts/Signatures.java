// SPDX-License-Identifier: Apache-2.0
package net.statemesh.contracts;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import net.statemesh.evm.crypto.Keccak256;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/** Signatures in the form that contracts check: r, s and v in 65 bytes. */
public final class Signatures {
    private static final int FIRST_RECOVERY_ID = 27;
    private static final byte[] MESSAGE_PREFIX = "\031Ethereum Signed Message:\n32".getBytes(StandardCharsets.US_ASCII);

    private Signatures() {}

    public static Bytes ofDigest(SigningKey key, Word digest) {
        SigningKey.Signature signature = key.sign(digest);
        return Bytes.wrap(ByteBuffer.allocate(2 * Word.BYTES + 1)
                .put(signature.r().toBytes())
                .put(signature.s().toBytes())
                .put((byte) (FIRST_RECOVERY_ID + signature.yParity()))
                .array());
    }

    /** Signs as wallets sign a message (EIP-191). */
    static Bytes ofMessage(SigningKey key, Word message) {
        return ofDigest(
                key,
                Keccak256.hash(ByteBuffer.allocate(MESSAGE_PREFIX.length + Word.BYTES)
                        .put(MESSAGE_PREFIX)
                        .put(message.toBytes())
                        .array()));
    }
}
