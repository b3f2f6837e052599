// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import net.statemesh.payments.contract.PaymentsContract;

/** Copies a pot's finalized events into the ledger. One thread calls it. */
final class Follower {
    private static final long MAX_BLOCKS = 10_000;

    private final PaymentsContract payments;
    private final PotLedger ledger;
    private final Copier copier;
    private long span = MAX_BLOCKS;

    /** Copies the events in a range of blocks, including both ends. */
    @FunctionalInterface
    interface Copier {
        void copy(long fromBlock, long toBlock);
    }

    Follower(PaymentsContract payments, PotLedger ledger, Copier copier) {
        this.copier = copier;
        this.payments = payments;
        this.ledger = ledger;
    }

    void catchUp() {
        long head = payments.chain()
                .require(payments.pot().chainId())
                .finalized()
                .block()
                .number();
        long followed = ledger.followedBlock();
        long from = followed == 0 ? payments.state().openedBlock() : followed + 1;
        while (from <= head && !Thread.currentThread().isInterrupted()) {
            long to = Math.min(head, from + span - 1);
            // Halved in advance, in case the node rejects the query as too large.
            span = Math.max(1, (to - from + 1) / 2);
            copier.copy(from, to);
            span = MAX_BLOCKS;
            from = to + 1;
        }
    }
}
