// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.watch;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.evm.type.Address;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PostedRoot;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.tree.Leaves;
import net.statemesh.payments.watch.Alert.Reason;

/**
 * Claims a wallet's earnings from one pot before they are a day old. It goes by its own record of when each total appeared, so it claims
 * once a day from a zone that holds nothing back, and more often from one that does.
 */
final class EarningsWatch {
    private static final Duration CLAIM_AFTER = Duration.ofHours(23);

    /** A zone may hold earnings back for a day, and the root that releases them takes up to two hours more. */
    private static final Duration OVERDUE_AFTER = Duration.ofHours(27);

    private static final Duration MARK_INTERVAL = Duration.ofMinutes(30);

    /** With the interval, these cover more than {@link #OVERDUE_AFTER}. */
    private static final int MAX_MARKS = 100;

    /** The wallet was credited with a total at an epoch second. */
    record Mark(long time, long totalMicros) {}

    /** The totals that are not paid yet, oldest first. */
    record Unpaid(int version, List<Mark> marks) {
        Unpaid {
            if (version != 1) {
                throw new IllegalArgumentException("its version is " + version + ", but this release reads version 1");
            }
        }
    }

    private final Path file;
    private final PaymentsContract payments;
    private final LeavesArchive archive;
    private final WatchedZone zone;
    private final SettlementWatch.Duties duties;
    private long creditedMicros;

    EarningsWatch(
            Path file,
            PaymentsContract payments,
            LeavesArchive archive,
            WatchedZone zone,
            SettlementWatch.Duties duties) {
        this.file = file;
        this.payments = payments;
        this.archive = archive;
        this.zone = zone;
        this.duties = duties;
    }

    long creditedMicros() {
        return creditedMicros;
    }

    void check(Consumer<Alert> alerts, Consumer<String> actions) {
        long now = payments.chain().block().timeSeconds();
        Optional<Leaves> leaves = finalLeaves();
        List<Mark> stored = Files.exists(file) ? Json.read(file, Unpaid.class).marks() : List.of();
        List<Mark> marks = new ArrayList<>(stored);
        leaves.ifPresent(all -> record(all.credited(duties.wallet()), now, marks, alerts));
        dropPaid(marks);
        try {
            if (leaves.isPresent() && isOlder(marks, now, CLAIM_AFTER)) {
                claim(leaves.get(), actions);
                dropPaid(marks);
            }
        } finally {
            if (!marks.equals(stored)) {
                Json.write(file, new Unpaid(1, marks));
            }
            if (isOlder(marks, now, OVERDUE_AFTER)) {
                alerts.accept(new Alert(
                        Reason.EARNINGS_OVERDUE,
                        "Earnings from "
                                + Instant.ofEpochSecond(marks.getFirst().time()) + " have not been paid."));
            }
        }
    }

    private Optional<Leaves> finalLeaves() {
        Optional<PostedRoot> last = payments.lastFinal();
        try {
            return last.map(root -> archive.of(root.root()));
        } catch (StateMeshException _) {
            // Every final root stays claimable, so older leaves will do.
            return archive.newestFinal();
        }
    }

    private void record(long total, long now, List<Mark> marks, Consumer<Alert> alerts) {
        long highest = marks.isEmpty() ? 0 : marks.getLast().totalMicros();
        long before = Math.max(highest, creditedMicros);
        if (total < before) {
            alerts.accept(new Alert(
                    Reason.EARNINGS_REDUCED,
                    "The wallet's total earnings have fallen by " + (before - total) + " micro-dollars."));
            marks.replaceAll(mark -> new Mark(mark.time(), Math.min(total, mark.totalMicros())));
        } else if (total > highest
                && marks.size() < MAX_MARKS
                && (marks.isEmpty() || now - marks.getLast().time() >= MARK_INTERVAL.toSeconds())) {
            marks.add(new Mark(now, total));
        }
        creditedMicros = total;
    }

    private void dropPaid(List<Mark> marks) {
        long claimed = claimed();
        marks.removeIf(mark -> mark.totalMicros() <= claimed);
    }

    private void claim(Leaves leaves, Consumer<String> actions) {
        long before = claimed();
        Address wallet = duties.wallet();
        if (leaves.total(wallet, Leaves.Kind.HELD) > before
                && payments.chain().accepts(leaves.claimHeld(payments, wallet))) {
            duties.key()
                    .ifPresent(
                            key -> Transactor.shared(payments.chain(), key).send(leaves.claimHeld(payments, wallet)));
        } else if (leaves.total(wallet, Leaves.Kind.EARNED) > before
                && payments.chain().accepts(leaves.claim(payments, wallet))) {
            send(leaves.claim(payments, wallet));
        }
        long paid = claimed() - before;
        if (paid > 0) {
            actions.accept("Claimed " + paid + " micro-dollars for " + wallet + ".");
        }
    }

    /** A dishonest zone does not relay, so the watcher then pays the gas itself. */
    private void send(Call claim) {
        try {
            zone.relay(payments.pot(), claim);
        } catch (StateMeshException e) {
            Transactor.shared(payments.chain(), duties.key().orElseThrow(() -> e))
                    .send(claim);
        }
    }

    private long claimed() {
        return payments.account(duties.wallet()).claimedMicros();
    }

    private static boolean isOlder(List<Mark> marks, long now, Duration age) {
        return !marks.isEmpty() && now - marks.getFirst().time() >= age.toSeconds();
    }
}
