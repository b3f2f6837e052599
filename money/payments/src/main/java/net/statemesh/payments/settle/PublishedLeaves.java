// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import java.util.Optional;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.tree.Leaves;
import org.jspecify.annotations.Nullable;

/** Finds the leaves of posted roots, and keeps the most recently used tree in memory. */
final class PublishedLeaves {
    private final PaymentsContract payments;
    private final PotLedger ledger;
    private @Nullable Leaves cached;

    PublishedLeaves(PaymentsContract payments, PotLedger ledger) {
        this.payments = payments;
        this.ledger = ledger;
    }

    /** Empty if no root is final, or if the ledger lacks its leaves. */
    Optional<Leaves> lastFinal() {
        return payments.lastFinal().flatMap(posted -> of(posted.root()));
    }

    synchronized Optional<Leaves> of(Word root) {
        if (cached == null || !cached.root().equals(root)) {
            cached = ledger.leaves(root.toString()).map(Leaves::parse).orElse(null);
        }
        return Optional.ofNullable(cached);
    }
}
