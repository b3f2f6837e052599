// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.evm;

import java.nio.ByteBuffer;
import java.util.function.Function;
import net.statemesh.contracts.Signatures;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/** A call that still needs a wallet's signature of a message. A key file or a browser wallet can supply it. */
public record UnsignedCall(TypedMessage message, Function<Signature, Call> completion) {
    /** An ECDSA signature whose {@code v} is 27 or 28. */
    public record Signature(Word r, Word s, int v) {
        private static final int FIRST_RECOVERY_ID = 27;

        /** Reads r, s and v from 65 bytes. Some hardware wallets send 0 or 1 as v. */
        public static Signature of(Bytes bytes) {
            ByteBuffer in = ByteBuffer.wrap(bytes.shared());
            return new Signature(
                    Word.read(in), Word.read(in), FIRST_RECOVERY_ID + Byte.toUnsignedInt(in.get()) % FIRST_RECOVERY_ID);
        }

        public Bytes toBytes() {
            return Bytes.wrap(ByteBuffer.allocate(2 * Word.BYTES + 1)
                    .put(r.toBytes())
                    .put(s.toBytes())
                    .put((byte) v)
                    .array());
        }
    }

    public Call signedBy(SigningKey key) {
        return with(Signatures.ofDigest(key, message.digest()));
    }

    /** Completes the call with a signature of 65 bytes. The contract verifies it. */
    public Call with(Bytes signature) {
        return completion.apply(Signature.of(signature));
    }
}
