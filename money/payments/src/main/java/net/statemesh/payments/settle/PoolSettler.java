// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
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
 * Settles the last closed period in a second-version pot. It posts the root and charges the wallets in one transaction, and then pays the
 * withdrawals that were requested by the end of that period. All totals are cumulative, so every step can be repeated. One thread calls it.
 */
final class PoolSettler {
    static final int CHARGES_PER_TRANSACTION = 250;

    /** The contract releases held earnings after two days without a root, so an idle zone repeats its root more often. */
    private static final Duration REPEAT_AFTER = Duration.ofHours(12);

    private static final Logger LOG = LoggerFactory.getLogger(PoolSettler.class);

    private final PoolContract pool;
    private final PaymentsContract payments;
    private final Transactor account;
    private final PoolLedger ledger;
    private final PublishedLeaves published;
    private long chargedUntil;
    private long settledUntil;

    PoolSettler(PoolContract pool, Transactor account, PoolLedger ledger, PublishedLeaves published) {
        this.pool = pool;
        this.payments = pool.payments();
        this.account = account;
        this.ledger = ledger;
        this.published = published;
    }

    void step() {
        long periodEnd = ledger.closedUntil();
        if (periodEnd <= settledUntil || pool.generation() > ledger.generation()) {
            return;
        }
        Optional<PostedRoot> pending = payments.pending();
        Optional<PostedRoot> disputed = pending.filter(PostedRoot::disputed);
        if (disputed.isEmpty()
                && pending.filter(root -> root.periodEnd() < periodEnd).isPresent()) {
            return;
        }
        // A dispute delays neither charges nor withdrawals, because wallets could otherwise leave without paying.
        if (disputed.isEmpty() || periodEnd > chargedUntil) {
            List<PoolLedger.Totals> totals = ledger.totals();
            if (ledger.closedUntil() != periodEnd) {
                // The totals may belong to the period that has just closed.
                return;
            }
            send(pending.isPresent() ? Optional.empty() : post(totals, periodEnd), charges(totals));
            release(periodEnd);
            chargedUntil = periodEnd;
        }
        if (disputed.isPresent()) {
            Call expiry = payments.call("expireDispute", disputed.get().root());
            if (payments.chain().accepts(expiry)) {
                account.send(expiry);
                return;
            }
            throw Settler.blocked(disputed.get().challenger() + " disputes the root "
                    + disputed.get().root());
        }
        settledUntil = periodEnd;
    }

    /** The root comes first, so that watchers never see a charge that no root explains. */
    private void send(Optional<Call> post, List<Call> charges) {
        List<Call> first =
                Stream.concat(post.stream(), charges.stream().limit(1)).toList();
        if (!first.isEmpty()) {
            account.send(pool.batch(first));
        }
        charges.stream().skip(1).forEach(account::send);
    }

    private List<Call> charges(List<PoolLedger.Totals> totals) {
        Map<Address, Long> spent = totals.stream()
                .filter(each -> each.spentMicros() > 0)
                .collect(Collectors.toMap(PoolLedger.Totals::wallet, PoolLedger.Totals::spentMicros));
        return pool.funds(spent.keySet()).entrySet().stream()
                .filter(each -> each.getValue().allowanceMicros() > 0
                        && each.getValue().chargedMicros() < spent.getOrDefault(each.getKey(), 0L))
                .map(each -> List.of(each.getKey(), spent.getOrDefault(each.getKey(), 0L)))
                .gather(Gatherers.windowFixed(CHARGES_PER_TRANSACTION))
                .map(batch -> payments.call("charge", batch))
                .toList();
    }

    /** Returns the call that posts the period's root, unless the chain needs none. */
    private Optional<Call> post(List<PoolLedger.Totals> totals, long periodEnd) {
        Optional<PostedRoot> last = payments.lastFinal();
        if (totals.isEmpty()
                || last.filter(root -> root.periodEnd() >= periodEnd).isPresent()) {
            return Optional.empty();
        }
        Leaves next = new Leaves(
                payments.pot(), totals.stream().flatMap(PoolSettler::leavesOf).toList());
        Optional<Leaves> before = last.flatMap(root -> published.of(root.root()));
        if (before.filter(leaves -> leaves.root().equals(next.root())).isPresent()
                && payments.chain().block().timeSeconds()
                                - payments.view("lastPostedAt").asLong()
                        < REPEAT_AFTER.toSeconds()) {
            return Optional.empty();
        }
        Optional<String> fault =
                RootFaults.inSums(next).or(() -> before.flatMap(leaves -> RootFaults.inChanges(leaves, next)));
        if (fault.isPresent()) {
            throw Settler.blocked(fault.get());
        }
        Call call = payments.call("post", next.root(), periodEnd);
        // A root that the contract rejects must not displace stored leaves that are still needed.
        payments.chain().simulate(account.address(), call);
        ledger.saveLeaves(next.root().toString(), next.toJson());
        LOG.info("Posting the root {} for the period that ends at {}", next.root(), Instant.ofEpochSecond(periodEnd));
        return Optional.of(call);
    }

    private static Stream<Leaf> leavesOf(PoolLedger.Totals totals) {
        return Stream.of(
                        new Leaf(totals.wallet(), Kind.SPENT, totals.spentMicros()),
                        new Leaf(totals.wallet(), Kind.REFUNDED, totals.refundedMicros()),
                        new Leaf(totals.wallet(), Kind.EARNED, totals.earnedMicros() - totals.heldBackMicros()),
                        new Leaf(totals.wallet(), Kind.HELD, totals.heldBackMicros() > 0 ? totals.earnedMicros() : 0))
                .filter(leaf -> leaf.totalMicros() != 0 || leaf.kind() == Kind.SPENT);
    }

    /** Each payment is its own transaction, because its wallet can make it revert. */
    private void release(long periodEnd) {
        Map<Address, Long> requests = ledger.requestedBy(periodEnd);
        pool.funds(requests.keySet()).forEach((wallet, funds) -> {
            try {
                if (funds.requestedMicros() > 0) {
                    account.send(payments.call("release", wallet, requests.getOrDefault(wallet, 0L)));
                }
            } catch (StateMeshException e) {
                if (!e.code().equals(PaymentErrors.REVERTED)) {
                    throw e;
                }
                LOG.warn("The withdrawal of {} is left for the next period: {}", wallet, e.sentence());
            }
        });
    }
}
