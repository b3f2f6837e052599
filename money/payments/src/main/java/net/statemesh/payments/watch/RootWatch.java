// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.watch;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
import net.statemesh.payments.contract.PostedRoot;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.tree.Leaves;
import net.statemesh.payments.tree.Leaves.Kind;
import net.statemesh.payments.tree.RootFaults;
import net.statemesh.payments.watch.Alert.Reason;

/** Verifies the newest root of one pot, and disputes it if it is false. */
final class RootWatch {
    private static final int MAX_REASON_CHARACTERS = 500;

    private final PaymentsContract payments;
    private final LeavesArchive archive;
    private final SettlementWatch.Duties duties;
    private Word verified = Word.ZERO;
    private Optional<Alert> verdict = Optional.empty();
    private Word challenged = Word.ZERO;
    private OptionalLong generation = OptionalLong.empty();

    RootWatch(PaymentsContract payments, LeavesArchive archive, SettlementWatch.Duties duties) {
        this.payments = payments;
        this.archive = archive;
        this.duties = duties;
    }

    void check(Consumer<Alert> alerts, Consumer<String> actions) {
        // An honest zone charges no earlier than it posts, so the charges must be read first.
        long charged = payments.pool()
                .map(pool -> pool.funds(duties.wallet()).chargedMicros())
                .orElse(0L);
        Optional<PostedRoot> newest = payments.last();
        // The zone decides how long the leaves take, and roots become final meanwhile.
        Optional<PostedRoot> lastFinal = payments.lastFinal();
        payments.pool().ifPresent(pool -> checkTerms(pool, alerts));
        Optional<Leaves> leaves = newest.flatMap(root -> leavesOf(root, alerts));
        if (newest.isPresent() && leaves.isEmpty()) {
            return;
        }
        long spent = leaves.map(this::spent).orElse(0L);
        if (charged > spent && newest.filter(PostedRoot::disputed).isEmpty()) {
            alerts.accept(new Alert(
                    Reason.OVERCHARGED,
                    "The zone has charged " + (charged - spent)
                            + " micro-dollars that no root explains. To leave it, run: statemesh wallet exit"));
        }
        if (newest.isEmpty()) {
            return;
        }
        PostedRoot root = newest.get();
        if (!root.root().equals(verified)) {
            verdict = verify(root, leaves.orElseThrow(), lastFinal);
            verified = root.root();
        }
        verdict.ifPresent(alerts);
        verdict.filter(alert -> alert.reason() == Reason.FALSE_ROOT)
                .ifPresent(alert -> challenge(root, alert.text(), alerts, actions));
    }

    private void checkTerms(PoolContract pool, Consumer<Alert> alerts) {
        long current = pool.generation();
        if (current != generation.orElse(current)) {
            alerts.accept(new Alert(
                    Reason.ROOTS_REVOKED, "The pot's owner has revoked all earlier roots, which no longer pay."));
        }
        generation = OptionalLong.of(current);
        pool.nextArbiter()
                .ifPresent(next -> alerts.accept(new Alert(
                        Reason.ARBITER_ANNOUNCED, "The pot's owner has announced the arbiter " + next + ".")));
    }

    private Optional<Leaves> leavesOf(PostedRoot root, Consumer<Alert> alerts) {
        try {
            return Optional.of(archive.of(root.root()));
        } catch (StateMeshException e) {
            alerts.accept(new Alert(
                    Reason.LEAVES_WITHHELD,
                    "The leaves of the root " + root.root() + " are not available. " + e.sentence()));
            return Optional.empty();
        }
    }

    /** A final root has no known predecessor, so only its sums are checked unless it was verified while it was pending. */
    private Optional<Alert> verify(PostedRoot root, Leaves leaves, Optional<PostedRoot> previous) {
        Optional<String> sums = RootFaults.inSums(leaves);
        if (sums.isPresent()
                || previous.filter(last -> last.index() >= root.index()).isPresent()) {
            return sums.map(fault -> falseRoot(root, fault));
        }
        Optional<Leaves> before = previous.map(last -> archive.of(last.root()));
        Optional<String> change = before.flatMap(earlier -> RootFaults.inChanges(earlier, leaves));
        long growth = spent(leaves) - before.map(this::spent).orElse(0L);
        if (change.isPresent() || growth <= 0 || duties.usage().isEmpty()) {
            return change.map(fault -> falseRoot(root, fault));
        }
        UsageAudit.Result usage =
                duties.usage().get().explain(previous.map(PostedRoot::periodEnd).orElse(0L), root.periodEnd(), growth);
        long rest = growth - usage.verifiedMicros();
        if (usage.fault().isPresent() || rest > usage.unreadableMicros()) {
            return Optional.of(falseRoot(
                    root,
                    usage.fault()
                            .orElse("it charges " + duties.wallet() + " " + rest
                                    + " micro-dollars more than the signed usage explains")));
        }
        return rest <= 0
                ? Optional.empty()
                : Optional.of(new Alert(
                        Reason.UNVERIFIED_CHARGE,
                        "The root " + root.root() + " charges " + rest
                                + " micro-dollars for usage that this login cannot read."));
    }

    private void challenge(PostedRoot root, String text, Consumer<Alert> alerts, Consumer<String> actions) {
        Optional<SigningKey> key =
                duties.key().filter(_ -> duties.disputes() && !root.root().equals(challenged));
        Optional<PostedRoot> pending =
                key.flatMap(_ -> payments.pending()).filter(now -> now.root().equals(root.root()));
        if (key.isEmpty()
                || pending.isEmpty()
                || pending.get().challenger().equals(key.get().address())) {
            return;
        }
        Transactor account = Transactor.shared(payments.chain(), key.get());
        String reason = text.substring(0, Math.min(text.length(), MAX_REASON_CHARACTERS));
        try {
            if (!pending.get().disputed()) {
                payments.dispute(account, root.root(), reason);
                actions.accept("Disputed the root " + root.root() + ".");
            } else if (payments.pool().isPresent()) {
                account.send(payments.call("object", root.root(), reason));
                actions.accept("Added a reason to the dispute of the root " + root.root() + ".");
            }
            challenged = root.root();
        } catch (StateMeshException e) {
            alerts.accept(new Alert(
                    Reason.DISPUTE_FAILED, "The root " + root.root() + " could not be disputed. " + e.sentence()));
        }
    }

    private long spent(Leaves leaves) {
        return leaves.total(duties.wallet(), Kind.SPENT);
    }

    private static Alert falseRoot(PostedRoot root, String fault) {
        return new Alert(Reason.FALSE_ROOT, "The root " + root.root() + " is false, because " + fault + ".");
    }
}
