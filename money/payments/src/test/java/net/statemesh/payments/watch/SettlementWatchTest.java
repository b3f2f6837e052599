// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.watch;

import static net.statemesh.payments.settle.TestPool.CUSTOMER;
import static net.statemesh.payments.settle.TestPool.DEPOSIT;
import static net.statemesh.payments.settle.TestPool.HOUR;
import static net.statemesh.payments.settle.TestPool.LIMIT;
import static net.statemesh.payments.settle.TestPool.OPERATOR;
import static net.statemesh.payments.settle.TestPool.OWNER;
import static net.statemesh.payments.settle.TestPool.SETTLER;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.settle.PoolLedger;
import net.statemesh.payments.settle.TestPool;
import net.statemesh.payments.tree.Leaves;
import net.statemesh.payments.tree.Leaves.Kind;
import net.statemesh.payments.tree.Leaves.Leaf;
import net.statemesh.payments.watch.Alert.Reason;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettlementWatchTest implements WatchedZone {
    private static final long BOND = 1_000_000;

    private final TestPool zone = new TestPool();
    private final PaymentsContract payments = zone.payments;
    private final Transactor settler = Transactor.shared(payments.chain(), SETTLER);
    private final List<String> actions = new ArrayList<>();
    private boolean responds = true;
    private Runnable duringNextFetch = () -> {};
    private UsageAudit.Result usage = new UsageAudit.Result(100, 0, Optional.empty());

    @TempDir
    Path folder;

    @Test
    void anHonestRootRaisesNoAlert() {
        SettlementWatch watch = ofCustomer();
        for (int hour = 0; hour < 3; hour++) {
            zone.closePeriod(100);
            zone.zone.step();
            assertThat(check(watch)).isEmpty();
        }
        assertThat(actions).isEmpty();
    }

    @Test
    void anHonestRootIsNotComparedWithASuccessorThatBecomesFinalMeanwhile() {
        zone.settle(100);
        duringNextFetch = () -> zone.settle(100);

        assertThat(check(ofCustomer())).isEmpty();
    }

    @Test
    void aFalseRootIsReportedAlthoughTheZoneDelaysItsLeavesUntilItIsFinal() {
        zone.settle(100);
        post(new Leaf(CUSTOMER.address(), Kind.SPENT, 100), new Leaf(OWNER.address(), Kind.EARNED, 100));
        duringNextFetch = () -> zone.node.advance(HOUR);

        assertThat(check(ofCustomer())).containsExactly(Reason.FALSE_ROOT);
    }

    @Test
    void oneMicroDollarBeyondTheUsageIsDisputedInTheFirstCheck() {
        zone.give(CUSTOMER.address(), BOND);
        zone.settle(100);
        zone.closePeriod(101);
        zone.zone.step();

        SettlementWatch watch = ofCustomer();
        assertThat(check(watch)).containsExactly(Reason.FALSE_ROOT);
        assertThat(payments.pending().orElseThrow().challenger()).isEqualTo(CUSTOMER.address());
        check(watch);
        check(ofCustomer());
        assertThat(actions).singleElement().asString().startsWith("Disputed");
    }

    @Test
    void aChargeThatCannotBeReadRisksNoBond() {
        zone.give(CUSTOMER.address(), BOND);
        usage = new UsageAudit.Result(60, 40, Optional.empty());
        zone.closePeriod(100);
        zone.zone.step();

        assertThat(check(ofCustomer())).containsExactly(Reason.UNVERIFIED_CHARGE);
        assertThat(zone.tokens(CUSTOMER)).isEqualTo(BOND);
    }

    @Test
    void aWalletWithoutTheBondIsToldSo() {
        zone.closePeriod(101);
        zone.zone.step();

        assertThat(check(ofCustomer())).containsExactly(Reason.FALSE_ROOT, Reason.DISPUTE_FAILED);
    }

    @Test
    void redirectedEarningsAreAFalseRootAndAShamDisputeDoesNotHideThat() {
        zone.settle(100);
        Word root = post(new Leaf(CUSTOMER.address(), Kind.SPENT, 100), new Leaf(OWNER.address(), Kind.EARNED, 100));
        payments.token().allow(zone.owner, payments.pot().payments(), BigInteger.valueOf(BOND));
        zone.owner.send(payments.call("dispute", root, "sham"));

        assertThat(check(ofCustomer())).containsExactly(Reason.FALSE_ROOT);
        assertThat(actions).singleElement().asString().startsWith("Added a reason");
    }

    @Test
    void earningsThatNobodyHasPaidForAreAFalseRoot() {
        post(new Leaf(OWNER.address(), Kind.EARNED, Long.MAX_VALUE), new Leaf(SETTLER.address(), Kind.EARNED, 1));

        assertThat(check(ofOperator())).containsExactly(Reason.FALSE_ROOT);
    }

    @Test
    void chargesWithoutARootWithheldLeavesAndNewTermsAreReported() {
        SettlementWatch watch = ofCustomer();
        zone.settle(100);
        assertThat(check(watch)).isEmpty();

        settler.send(payments.call("charge", List.of(List.of(CUSTOMER.address(), DEPOSIT))));
        assertThat(zone.pool.poolMicros()).isBetween(LIMIT, 2 * LIMIT);
        assertThat(check(watch)).containsExactly(Reason.OVERCHARGED);

        settler.send(payments.call("post", Word.ONE, zone.node.timeSeconds()));
        assertThat(check(watch)).containsExactly(Reason.LEAVES_WITHHELD);

        zone.owner.send(payments.call("setSettler", SETTLER.address(), true));
        zone.owner.send(payments.call("announceArbiter", SETTLER.address()));
        assertThat(check(watch)).contains(Reason.ROOTS_REVOKED, Reason.ARBITER_ANNOUNCED);
    }

    /** The watcher restarts every hour. */
    @ParameterizedTest
    @CsvSource({"0, 2", "12, 3", "24, 26"})
    @Tag("slow")
    void noMoreThanADayOfEarningsIsEverUnclaimed(int heldHours, int claims) {
        for (int hour = 1; hour <= 50; hour++) {
            zone.ledger.add(new PoolLedger.Totals(OPERATOR.address(), 0, 0, 0, hour <= heldHours ? 100 : 0));
            zone.settle(100);

            assertThat(check(ofOperator())).isEmpty();
            assertThat(100L * hour - zone.tokens(OPERATOR))
                    .as("after hour %d", hour)
                    .isLessThanOrEqualTo(2400);
        }
        assertThat(actions).hasSize(claims);
        assertThat(zone.transactionsOf(OPERATOR))
                .as("an honest zone pays the gas")
                .isZero();
    }

    @Test
    void anOperatorIsPaidFromItsOwnCopiesAfterTheZoneHasVanished() {
        zone.ledger.add(new PoolLedger.Totals(OPERATOR.address(), 0, 0, 0, 30));
        zone.settle(100);
        check(ofOperator());
        responds = false;

        zone.node.advance(23 * HOUR);
        assertThat(check(ofOperator())).containsExactly(Reason.UNREACHABLE);
        assertThat(zone.tokens(OPERATOR)).isEqualTo(70);

        zone.node.advance(5 * HOUR);
        assertThat(check(ofOperator())).contains(Reason.EARNINGS_OVERDUE);
        zone.node.advance(24 * HOUR);
        assertThat(check(ofOperator())).containsExactly(Reason.UNREACHABLE);
        assertThat(zone.tokens(OPERATOR)).isEqualTo(100);
    }

    @Test
    void aRefundThatLowersTheTotalIsReportedOnce() {
        SettlementWatch watch = ofOperator();
        zone.ledger.add(new PoolLedger.Totals(OPERATOR.address(), 0, 0, 0, 100));
        zone.settle(100);
        check(watch);
        zone.ledger.add(new PoolLedger.Totals(OPERATOR.address(), 0, 0, -40, -40));
        zone.ledger.add(new PoolLedger.Totals(CUSTOMER.address(), 0, 40, 0, 0));
        zone.settle(0);

        assertThat(watch.check(actions::add))
                .singleElement()
                .extracting(Alert::text)
                .asString()
                .contains("fallen by 40 ");
        assertThat(check(watch)).isEmpty();
        assertThat(zone.pool.funds(CUSTOMER.address()).balanceMicros()).isEqualTo(DEPOSIT - 60);
    }

    @Test
    void withheldLeavesDoNotKeepAnOperatorFromItsEarlierEarnings() {
        zone.settle(100);
        check(ofOperator());
        settler.send(payments.call("post", Word.ONE, zone.node.timeSeconds()));
        zone.node.advance(23 * HOUR);

        assertThat(check(ofOperator())).containsExactly(Reason.LEAVES_WITHHELD);
        assertThat(zone.tokens(OPERATOR)).isEqualTo(100);
    }

    @Override
    public List<Pot> pots() {
        requireResponse(true);
        return List.of(payments.pot());
    }

    @Override
    public Leaves leaves(Pot pot, Word root) {
        Runnable meanwhile = duringNextFetch;
        duringNextFetch = () -> {};
        meanwhile.run();
        Optional<String> json = zone.ledger.leaves(root.toString());
        requireResponse(json.isPresent());
        return Leaves.parse(json.orElseThrow());
    }

    @Override
    public void relay(Pot pot, Call call) {
        requireResponse(responds && zone.relay(call).status() == 200);
    }

    private void requireResponse(boolean hasAnswer) {
        if (!responds || !hasAnswer) {
            throw PaymentErrors.error(PaymentErrors.NO_LEAVES, "The zone does not respond.");
        }
    }

    private Word post(Leaf... all) {
        Leaves leaves = new Leaves(payments.pot(), List.of(all));
        zone.ledger.saveLeaves(leaves.root().toString(), leaves.toJson());
        settler.send(payments.call("post", leaves.root(), zone.node.timeSeconds()));
        return leaves.root();
    }

    private SettlementWatch ofCustomer() {
        return watch(new SettlementWatch.Duties(
                CUSTOMER.address(), Optional.of(CUSTOMER), true, Optional.of((_, _, _) -> usage)));
    }

    private SettlementWatch ofOperator() {
        return watch(new SettlementWatch.Duties(OPERATOR.address(), Optional.of(OPERATOR), false, Optional.empty()));
    }

    private SettlementWatch watch(SettlementWatch.Duties duties) {
        return new SettlementWatch(folder, payments.chain(), this, duties);
    }

    private List<Reason> check(SettlementWatch watch) {
        return watch.check(actions::add).stream().map(Alert::reason).toList();
    }
}
