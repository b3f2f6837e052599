// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import java.util.List;
import java.util.Optional;
import net.statemesh.contracts.SystemContracts;
import net.statemesh.contracts.TowerCalls;
import net.statemesh.contracts.TowerViews;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.transaction.InvalidTransactionException;
import net.statemesh.evm.transaction.SenderChecks;
import net.statemesh.evm.transaction.TransactionDraft;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.ledger.Ledger;
import net.statemesh.ledger.block.SignedTransaction;
import net.statemesh.ledger.block.SystemCall;
import net.statemesh.ledger.execution.Engine;
import org.jspecify.annotations.Nullable;

/** What the chain does for Time Towers in the block after the newest one; nothing where it has none. */
final class TowerDuties {
    private static final Address TOWERS = SystemContracts.TIME_TOWERS.address();

    /** Chosen, not computed: the sender follows from it and the transaction, and nobody has its key. 1 is the x of a point of the curve. */
    private static final SigningKey.Signature KEYLESS = new SigningKey.Signature(0, Word.ONE, Word.ONE);

    private final Ledger ledger;
    private final Engine engine;
    private final long blockGasLimit;
    private final Network.@Nullable Towers towers;
    private final TowerViews views;

    TowerDuties(Ledger ledger, Engine engine, Network network) {
        this.ledger = ledger;
        this.engine = engine;
        blockGasLimit = network.rules().blockGasLimit();
        towers = network.towers();
        views = new TowerViews(input -> ledger.ask(TOWERS, input));
    }

    /** For every block. However much time has passed since the one before, it is one slot at most. */
    Content slot(long blockSeconds) {
        return towers == null
                        || blockSeconds / towers.slotSeconds()
                                == ledger.head().timestampSeconds() / towers.slotSeconds()
                ? Content.NONE
                : Content.of(new SystemCall(TOWERS, towers.rewardPerSlot(), TowerCalls.beginSlot()));
    }

    /** For the last block of an epoch. */
    Content seal(long epoch, Word baseFee) {
        return towers == null
                ? Content.NONE
                : Content.of(new SystemCall(TOWERS, Word.ZERO, TowerCalls.sealEpoch(epoch)))
                        .then(views.listedTowers() == 0 ? Content.NONE : judgement(baseFee));
    }

    /** Whether a judgement did not fit the blocks so far. */
    boolean isJudging() {
        return towers != null && views.clock().isJudging();
    }

    /** As much of the judgement as a block has gas for, as an ordinary transaction: only those have receipts in which people find events. */
    Content judgement(Word baseFee) {
        Bytes encoded = new TransactionDraft(
                        engine.chainId(),
                        0,
                        Word.ZERO,
                        baseFee,
                        blockGasLimit,
                        Optional.of(TOWERS),
                        Word.ZERO,
                        TowerCalls.judge(ledger.head().hash()))
                .with(KEYLESS);
        try {
            SignedTransaction clerks = SignedTransaction.read(encoded, engine.checks());
            Word fee = Word.of(SenderChecks.mostWei(clerks.transaction()));
            return new Content(
                    List.of(new SystemCall(TOWERS, fee, TowerCalls.appoint(clerks.sender()))), List.of(clerks));
        } catch (InvalidTransactionException e) {
            throw new IllegalStateException("the chain's own transaction is not valid", e);
        }
    }
}
