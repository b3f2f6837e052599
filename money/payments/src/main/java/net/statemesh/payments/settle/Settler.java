// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PostedRoot;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.tree.Leaves;
import net.statemesh.payments.tree.Leaves.Kind;
import net.statemesh.payments.tree.Leaves.Leaf;
import net.statemesh.payments.tree.RootFaults;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Posts a root for the last closed period of a first-version pot. It waits while a root is pending, and usually skips an unchanged one. Totals
 * are cumulative, so a root also covers all skipped periods. One thread calls it.
 */
final class Settler {
    private static final Logger LOG = LoggerFactory.getLogger(Settler.class);

    private final PaymentsContract payments;
    private final Transactor account;
    private final SettlementLedger ledger;
    private final PublishedLeaves published;
    private long settledUntil;

    Settler(PaymentsContract payments, Transactor account, SettlementLedger ledger, PublishedLeaves published) {
        this.payments = payments;
        this.account = account;
        this.ledger = ledger;
        this.published = published;
    }

    void step() {
        long periodEnd = ledger.closedUntil();
        if (periodEnd <= settledUntil) {
            return;
        }
        Optional<PostedRoot> pending = payments.pending();
        if (pending.isPresent()) {
            if (pending.get().disputed()) {
                throw blocked(pending.get().challenger() + " disputes the root "
                        + pending.get().root());
            }
            return;
        }
        Optional<PostedRoot> last = payments.lastFinal();
        if (last.isPresent() && last.get().periodEnd() >= periodEnd) {
            settledUntil = periodEnd;
            return;
        }
        Optional<Leaves> next = snapshot().filter(leaves -> last.isEmpty() || isNeeded(leaves, last.get()));
        if (ledger.closedUntil() != periodEnd) {
            // The totals may belong to the period that has just closed.
            return;
        }
        if (next.isEmpty()) {
            settledUntil = periodEnd;
            return;
        }
        check(next.get(), last);
        post(next.get(), periodEnd);
    }

    private Optional<Leaves> snapshot() {
        List<Leaf> leaves = ledger.totals().stream()
                .flatMap(each -> Stream.of(
                        new Leaf(each.wallet(), Kind.SPENT, each.spentMicros()),
                        new Leaf(each.wallet(), Kind.EARNED, each.earnedMicros()),
                        new Leaf(each.wallet(), Kind.WITHDRAWN, each.withdrawnMicros())))
                .filter(leaf -> leaf.totalMicros() != 0 || leaf.kind() == Kind.SPENT)
                .toList();
        return leaves.isEmpty() ? Optional.empty() : Optional.of(new Leaves(payments.pot(), leaves));
    }

    /** An idle zone repeats its root only often enough to keep the pot open. */
    private boolean isNeeded(Leaves next, PostedRoot last) {
        return !next.root().equals(last.root())
                || published.of(last.root()).isEmpty()
                || payments.chain().block().timeSeconds() - last.finalAt()
                        > payments.state().terms().exitSeconds() / 10;
    }

    private void check(Leaves next, Optional<PostedRoot> last) {
        Optional<String> fault = RootFaults.inSums(next);
        if (fault.isPresent()) {
            throw blocked(fault.get());
        }
        if (Math.addExact(next.sum(Kind.SPENT), next.sum(Kind.WITHDRAWN))
                > payments.state().depositedMicros()) {
            throw blocked("wallets spent and withdrew more than the pot has received");
        }
        last.flatMap(root -> published.of(root.root()))
                .flatMap(before -> RootFaults.inChanges(before, next))
                .ifPresent(reason -> {
                    throw blocked(reason);
                });
    }

    private void post(Leaves next, long periodEnd) {
        Call call = payments.call("post", next.root(), periodEnd, next.sum(Kind.EARNED), next.sum(Kind.WITHDRAWN));
        // A root that the contract rejects must not displace stored leaves that are still needed.
        payments.chain().simulate(account.address(), call);
        ledger.saveLeaves(next.root().toString(), next.toJson());
        account.send(call);
        LOG.info("Posted the root {} for the period that ends at {}", next.root(), Instant.ofEpochSecond(periodEnd));
    }

    static StateMeshException blocked(String reason) {
        return PaymentErrors.error(
                PaymentErrors.NOT_SETTLING,
                "The zone cannot settle, because " + reason + ".",
                "statemesh settlement status");
    }
}
