// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.escrow;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.PriceList;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Postings;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.billing.ledger.ZoneWallet;
import net.statemesh.billing.period.PeriodClose;
import net.statemesh.daemon.Daemon;
import net.statemesh.machine.Parts;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.settle.Settlement;
import org.jspecify.annotations.Nullable;

/**
 * Closes periods and settles them. A period closes only after the ledger has caught up with the chain, so that it sees
 * all finalized deposits and no posted root covers it yet.
 */
public final class Accounting implements AutoCloseable {
    private static final Duration INTERVAL = Duration.ofMillis(500);
    private static final Duration CHAIN_SILENCE = Duration.ofSeconds(30);
    private static final int MAX_USAGE_DELAY_SECONDS = 2 * Evidence.WINDOW_SECONDS;

    private final Parts parts = new Parts();
    private final Ledger ledger;
    private final Escrow escrow;
    private final Usage usage;
    private final InstantSource clock;
    private final EscrowLedger escrowLedger;
    private final Recovery recovery;
    private final PeriodClose periods;
    private final long startedAt;
    private volatile @Nullable Link link;
    private volatile Optional<String> failure = Optional.empty();
    private volatile long accountedUntil = -1;
    private OptionalLong awaitedBlock = OptionalLong.empty();

    /**
     * What the zone reports.
     *
     * @param completeUntil the epoch second up to which the evidence has been collected
     */
    public record Usage(
            LongSupplier completeUntil, Supplier<PriceList> prices, Supplier<List<Projects.Identity>> projects) {}

    private record Link(PaymentsContract contract, Settlement settlement) {}

    private Accounting(
            Ledger ledger, ZoneWallet wallet, Escrow escrow, LeavesFolder copies, Usage usage, InstantSource clock) {
        this.ledger = ledger;
        this.escrow = escrow;
        this.usage = usage;
        this.clock = clock;
        this.startedAt = clock.instant().getEpochSecond();
        this.escrowLedger = new EscrowLedger(ledger, copies, clock);
        this.recovery = new Recovery(ledger, copies);
        this.periods = new PeriodClose(ledger, wallet, escrow::operatorsOf);
    }

    /** Returns at once, even if the chain is unreachable. */
    public static Accounting start(
            Ledger ledger, ZoneWallet wallet, Escrow escrow, LeavesFolder copies, Usage usage, InstantSource clock) {
        Accounting accounting = new Accounting(ledger, wallet, escrow, copies, usage, clock);
        accounting.parts.keep(Daemon.start("accounting", Set.of(StateMeshException.class), accounting::turn));
        return accounting;
    }

    public Optional<Settlement> settlement() {
        return Optional.ofNullable(link).map(Link::settlement);
    }

    /** Empty if the zone settles on a shared chain, which has public nodes. */
    public Optional<Chain> ownChain() {
        return escrow.configured().isEmpty() ? Optional.of(Chain.at(escrow.rpcUrl())) : Optional.empty();
    }

    /** Returns why periods are not closed or not settled. */
    public Optional<String> problem() {
        return failure.or(() -> settlement().flatMap(Settlement::problem)).or(this::missingUsage);
    }

    private Optional<String> missingUsage() {
        long since = Math.max(startedAt, usage.completeUntil().getAsLong());
        return clock.instant().getEpochSecond() - since > MAX_USAGE_DELAY_SECONDS
                ? Optional.of("No usage has been collected since " + Instant.ofEpochSecond(since)
                        + ". The logs of the master and of billing have the cause.")
                : Optional.empty();
    }

    /** Whether the balances are up to date, and a deposit would arrive. */
    public boolean seesDeposits() {
        return accountedUntil >= 0
                && failure.isEmpty()
                && escrowLedger.followedAt().plus(CHAIN_SILENCE).isAfter(clock.instant())
                && !ledger.position().escrowClosed();
    }

    private Duration turn() {
        try {
            Link known = link;
            account((known == null ? connect() : known).contract());
            return INTERVAL;
        } catch (RuntimeException e) {
            failure = Optional.of(
                    e instanceof StateMeshException known
                            ? known.sentence()
                            : "A period could not be closed. The billing log has the details.");
            throw e;
        }
    }

    private Link connect() {
        PaymentsContract contract = escrow.open();
        Pot pot = contract.pot();
        escrowLedger.bind(
                pot.chainId() + "/" + pot.payments() + "/" + pot.zone() + "/"
                        + contract.state().openedBlock(),
                escrow.configured().isEmpty());
        Link connected = new Link(
                contract, parts.keep(Settlement.start(escrow.rpcUrl(), pot, escrow.settlerKey(), escrowLedger)));
        link = connected;
        return connected;
    }

    private void account(PaymentsContract contract) {
        long until = Math.min(usage.completeUntil().getAsLong(), clock.instant().getEpochSecond());
        if (until == accountedUntil || !hasFollowed(contract)) {
            return;
        }
        requireDepositsOnChain(contract);
        contract.last().ifPresent(recovery::catchUpWith);
        ledger.write(sql -> new Projects(sql).synchronize(usage.projects().get(), clock.instant()));
        boolean more = true;
        while (more) {
            more = periods.closeNext(until, usage.prices().get())
                    && !Thread.currentThread().isInterrupted();
        }
        failure = Optional.empty();
        accountedUntil = until;
    }

    private boolean hasFollowed(PaymentsContract contract) {
        long head = awaitedBlock.orElseGet(
                () -> contract.chain().finalized().block().number());
        awaitedBlock = escrowLedger.followedBlock() < head ? OptionalLong.of(head) : OptionalLong.empty();
        return awaitedBlock.isEmpty();
    }

    private void requireDepositsOnChain(PaymentsContract contract) {
        long deposits = -ledger.read(sql -> new Postings(sql).all()).sum(Kind.DEPOSITS, "");
        if (deposits > contract.state().depositedMicros()) {
            throw new StateMeshException(
                    BillingErrors.LEDGER_DIVERGED,
                    "The ledger has deposits that the chain does not have.",
                    "wait until the chain node has caught up, or restore the ledger and the chain from the same backup");
        }
    }

    @Override
    public void close() {
        parts.close();
    }
}
