// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.tree.Leaves;
import net.statemesh.payments.tree.Leaves.Kind;
import net.statemesh.payments.tree.Leaves.Leaf;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pays the withdrawals, refunds and automatic claims of the last final root, one transaction each. A reverted payout waits for
 * the next root and blocks no other. One thread calls it.
 */
final class Payouts {
    private static final Logger LOG = LoggerFactory.getLogger(Payouts.class);

    private final PaymentsContract payments;
    private final Transactor account;
    private final PublishedLeaves published;
    private Word paidRoot = Word.ZERO;

    Payouts(PaymentsContract payments, Transactor account, PublishedLeaves published) {
        this.payments = payments;
        this.account = account;
        this.published = published;
    }

    void step() {
        published.lastFinal().filter(leaves -> !leaves.root().equals(paidRoot)).ifPresent(leaves -> {
            leaves.all().stream()
                    .filter(leaf -> leaf.kind() != Kind.SPENT && leaf.kind() != Kind.HELD)
                    .forEach(leaf -> pay(leaves, leaf));
            paidRoot = leaves.root();
        });
    }

    private void pay(Leaves leaves, Leaf leaf) {
        PaymentsContract.Account paid = payments.account(leaf.wallet());
        try {
            if (leaf.kind() == Kind.WITHDRAWN && leaf.totalMicros() > paid.withdrawnMicros()) {
                account.send(leaves.withdraw(payments, leaf.wallet()));
            } else if (leaf.kind() == Kind.REFUNDED
                    && leaf.totalMicros()
                            > payments.pool().orElseThrow().funds(leaf.wallet()).refundedMicros()) {
                account.send(leaves.refund(payments, leaf.wallet()));
            } else if (leaf.kind() == Kind.EARNED
                    && paid.autoClaimMicros() > 0
                    && leaf.totalMicros() - paid.claimedMicros() >= paid.autoClaimMicros()) {
                account.send(leaves.claim(payments, leaf.wallet()));
            }
        } catch (StateMeshException e) {
            if (!e.code().equals(PaymentErrors.REVERTED)) {
                throw e;
            }
            LOG.warn("The payout to {} is left for the next root: {}", leaf.wallet(), e.sentence());
        }
    }
}
