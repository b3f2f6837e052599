// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing.escrow;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import net.statemesh.api.billing.BillingErrors;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.price.Amounts;
import net.statemesh.api.price.PriceList;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.Ledger;
import net.statemesh.billing.ledger.Postings;
import net.statemesh.billing.ledger.PotWallets;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.billing.ledger.ZoneWallet;
import net.statemesh.billing.period.PeriodClose;
import net.statemesh.daemon.Daemon;
import net.statemesh.evm.type.Address;
import net.statemesh.machine.Parts;
import net.statemesh.metering.evidence.Evidence;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
import net.statemesh.payments.contract.PostedRoot;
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
    private final TheftRecovery thefts;
    private final ZoneWallet wallet;
    private final PeriodClose periods;
    private final long startedAt;
    private volatile @Nullable PotLink link;
    private volatile Optional<String> failure = Optional.empty();
    private volatile Optional<String> debt = Optional.empty();
    private volatile long accountedUntil = -1;
    private volatile long settlingAt;
    private OptionalLong awaitedBlock = OptionalLong.empty();

    /**
     * What the zone reports.
     *
     * @param completeUntil the epoch second up to which the evidence has been collected
     */
    public record Usage(
            LongSupplier completeUntil, Supplier<PriceList> prices, Supplier<List<Projects.Identity>> projects) {}

    private Accounting(
            Ledger ledger, ZoneWallet wallet, Escrow escrow, LeavesFolder copies, Usage usage, InstantSource clock) {
        this.ledger = ledger;
        this.escrow = escrow;
        this.usage = usage;
        this.clock = clock;
        this.startedAt = clock.instant().getEpochSecond();
        this.escrowLedger = new EscrowLedger(ledger, copies, clock);
        this.recovery = new Recovery(ledger, copies);
        this.thefts = new TheftRecovery(ledger, wallet, escrow.settlerKey().address());
        this.wallet = wallet;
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
        return Optional.ofNullable(link).map(PotLink::settlement);
    }

    /** Empty if the zone settles on a shared chain, which has public nodes. */
    public Optional<Chain> ownChain() {
        return escrow.configured().isEmpty() ? Optional.of(Chain.at(escrow.rpcUrl())) : Optional.empty();
    }

    /** Returns why periods are not closed or not settled. */
    public Optional<String> problem() {
        return failure.or(() -> settlement().flatMap(Settlement::problem))
                .or(this::missingUsage)
                .or(() -> debt);
    }

    /** Never blocks, even while the database or the chain hangs. */
    public AccountingProgress progress() {
        long now = clock.instant().getEpochSecond();
        return new AccountingProgress(
                now - Math.max(startedAt, accountedUntil),
                failure.or(this::missingUsage).orElse(""),
                now - Math.max(startedAt, settlingAt),
                settlementProblem().orElse(""));
    }

    private Optional<String> settlementProblem() {
        return settlement()
                .map(running -> running.problem().or(() -> debt))
                .orElse(Optional.of("Billing is not connected to the zone's pot."));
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
                && (!ledger.position().escrowClosed() || ledger.read(sql -> new PotWallets(sql).apply()));
    }

    private Duration turn() {
        if (settlementProblem().isEmpty()) {
            settlingAt = clock.instant().getEpochSecond();
        }
        try {
            PotLink known = link;
            account(known == null ? connect() : known);
            return INTERVAL;
        } catch (RuntimeException e) {
            failure = Optional.of(
                    e instanceof StateMeshException known
                            ? known.sentence()
                            : "A period could not be closed. The billing log has the details.");
            throw e;
        }
    }

    private PotLink connect() {
        PotLink connected = PotLink.connect(ledger, escrowLedger, escrow, clock);
        parts.keep(connected.settlement());
        link = connected;
        return connected;
    }

    private void account(PotLink pots) {
        long until = Math.min(usage.completeUntil().getAsLong(), clock.instant().getEpochSecond());
        if (until == accountedUntil || !hasFollowed(pots)) {
            return;
        }
        if (pots.canMigrate(escrow)) {
            link = null;
            pots.settlement().close();
            return;
        }
        requireDepositsOnChain(pots);
        recover(pots);
        ledger.write(sql -> new Projects(sql).synchronize(usage.projects().get(), clock.instant()));
        PriceList prices = usage.prices().get();
        boolean more = until / prices.periodSeconds() > ledger.position().closedUntil() / prices.periodSeconds();
        Map<String, Long> chargeable =
                more ? pots.current().pool().map(this::chargeable).orElse(Map.of()) : Map.of();
        while (more) {
            more = periods.closeNext(until, prices, chargeable)
                    && !Thread.currentThread().isInterrupted();
        }
        debt = zoneDebt();
        failure = Optional.empty();
        accountedUntil = until;
    }

    private void recover(PotLink pots) {
        Optional<PoolContract> robbed = pots.current().pool().filter(thefts::isDue);
        Optional<PostedRoot> current = pots.current().last();
        Optional<PostedRoot> former = pots.former().flatMap(PaymentsContract::last);
        // The thief's root in a first-version pot cannot be revoked, so that pot can no longer pay operators.
        if (robbed.isPresent()
                && current.isEmpty()
                && former.filter(recovery::isForeign).isPresent()) {
            ledger.write(sql -> FormerEscrow.close(sql, "abandoned/" + UUID.randomUUID()));
        }
        recovery.catchUpWith(current, former);
        robbed.ifPresent(thefts::catchUpWith);
    }

    /** The ledger collects no more than this, so that the pool covers every operator's earnings. */
    private Map<String, Long> chargeable(PoolContract pool) {
        List<Address> wallets = ledger.read(sql -> new PotWallets(sql).limits()).keySet().stream()
                .map(Address::ofHex)
                .toList();
        return pool.funds(wallets).entrySet().stream()
                .collect(Collectors.toMap(
                        each -> each.getKey().toString(),
                        each -> each.getValue().chargeableMicros()));
    }

    private Optional<String> zoneDebt() {
        long micros = -ledger.read(sql -> new Postings(sql).ofWallets(List.of(wallet.address())))
                .balance(Kind.OWED.of(wallet.address()));
        return micros == 0
                ? Optional.empty()
                : Optional.of("The pool lacks " + Amounts.format(micros)
                        + " of the operators' earnings. Deposit that amount for the zone's wallet " + wallet.address()
                        + ".");
    }

    private boolean hasFollowed(PotLink pots) {
        long head = awaitedBlock.orElseGet(
                () -> pots.current().chain().finalized().block().number());
        long followed = ledger.read(
                sql -> sql.number(
                        "select case when former_escrow = '' then followed_block else least(followed_block, former_block) end from ledger"));
        awaitedBlock = followed < head ? OptionalLong.of(head) : OptionalLong.empty();
        return awaitedBlock.isEmpty();
    }

    private void requireDepositsOnChain(PotLink pots) {
        long deposits = -ledger.read(sql -> new Postings(sql).all()).sum(Kind.DEPOSITS, "");
        if (deposits
                > pots.pots().stream()
                        .mapToLong(pot -> pot.state().depositedMicros())
                        .sum()) {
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
