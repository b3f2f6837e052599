// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.execution.Engine;
import net.statemesh.validator.event.SignedEvent;

/**
 * A validator's statement that it implements the next protocol version.
 *
 * <p>The signal is the first transaction of an event, so the event's signature covers it and earlier releases relay it. Its gas limit exceeds
 * that of any block. Every release therefore skips it, and no pool lets anybody else put it into a validator's event.
 */
record UpgradeSignal(SignedTransaction transaction) {
    private static final SigningKey.Signature KEYLESS = new SigningKey.Signature(0, Word.ONE, Word.ONE);

    static UpgradeSignal of(int version, Engine engine) {
        Bytes text = Bytes.wrap(("StateMesh protocol " + version).getBytes(StandardCharsets.US_ASCII));
        TransactionDraft draft = new TransactionDraft(
                engine.chainId(), 0, Word.ZERO, Word.ZERO, Long.MAX_VALUE, Optional.of(Address.ZERO), Word.ZERO, text);
        try {
            return new UpgradeSignal(SignedTransaction.read(draft.with(KEYLESS), engine.checks()));
        } catch (InvalidTransactionException e) {
            throw new IllegalStateException("the upgrade signal is not a well-formed transaction", e);
        }
    }

    boolean isIn(SignedEvent event) {
        return event.startsWith(transaction.encoded());
    }

    /** The event's transactions without the signal. */
    List<SignedTransaction> strip(SignedEvent event) {
        List<SignedTransaction> all = event.transactions();
        return !all.isEmpty() && isIn(event) ? all.subList(1, all.size()) : all;
    }
}
