// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.route;

import java.nio.ByteBuffer;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import net.statemesh.evm.crypto.SignatureRecovery;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;

/**
 * Collects signatures of one digest. It ignores those that the contract would reject, so one signer cannot spoil the
 * rest.
 */
public final class Quorum {
    private static final int SIGNATURE_BYTES = 65;
    private static final int FIRST_RECOVERY_ID = 27;
    /** Half the order of secp256k1 (EIP-2). */
    private static final Word MAX_S = Word.ofHex("7fffffffffffffffffffffffffffffff5d576e7357a4501ddfe92f46681b20a0");

    private static final SignatureRecovery RECOVERY = SignatureRecovery.fastest();

    private final Word digest;
    private final Predicate<Address> isAttester;
    private final SortedMap<Word, Bytes> bySigner = new TreeMap<>();

    public Quorum(Word digest, Predicate<Address> isAttester) {
        this.digest = digest;
        this.isAttester = isAttester;
    }

    public void add(Bytes signature) {
        if (signature.size() != SIGNATURE_BYTES) {
            return;
        }
        int parity = signature.at(SIGNATURE_BYTES - 1) - FIRST_RECOVERY_ID;
        Word s = Word.read(signature.shared(), Word.BYTES);
        if ((parity == 0 || parity == 1) && s.compareTo(MAX_S) <= 0) {
            RECOVERY.recover(digest, parity, Word.read(signature.shared(), 0), s)
                    .filter(isAttester)
                    .ifPresent(signer -> bySigner.put(signer.toWord(), signature));
        }
    }

    public int size() {
        return bySigner.size();
    }

    /** Concatenates that many signatures, ordered by signer. The caller checks {@link #size} first. */
    public Bytes packed(int threshold) {
        ByteBuffer all = ByteBuffer.allocate(threshold * SIGNATURE_BYTES);
        bySigner.values().stream().limit(threshold).forEach(signature -> all.put(signature.shared()));
        return Bytes.wrap(all.array());
    }
}
