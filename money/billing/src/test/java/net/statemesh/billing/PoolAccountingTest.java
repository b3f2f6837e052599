// SPDX-License-Identifier: Apache-2.0
package net.statemesh.billing;

import static net.statemesh.billing.TestLedger.CUSTOMER;
import static net.statemesh.billing.TestLedger.HOUR;
import static net.statemesh.billing.TestLedger.NODE;
import static net.statemesh.billing.TestLedger.SETTLER;
import static net.statemesh.billing.TestLedger.ZONE_KEY;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import net.statemesh.billing.ledger.Account.Kind;
import net.statemesh.billing.ledger.FundingState;
import net.statemesh.billing.ledger.HeldEarnings;
import net.statemesh.billing.ledger.PotWallets;
import net.statemesh.billing.ledger.Projects;
import net.statemesh.billing.period.StoredEvidence;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.metering.evidence.Finding;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
import net.statemesh.payments.contract.SignedCalls;
import net.statemesh.payments.contract.WalletCalls;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.tree.Leaves;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The ledger and a second-version pot stay in agreement, whatever customers, thieves and administrators do. It needs PostgreSQL. */
@Tag("acceptance")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PoolAccountingTest {
    private static final long DEPOSIT = 240_000;
    private static final String WALLET = CUSTOMER.address().toString();
    private static final SigningKey THIEF = SigningKey.of(Word.of(666));
    private static final SigningKey NEW_SETTLER = SigningKey.of(Word.of(5));

    private TestLedger store;
    private SettlingZone zone;
    private PaymentsContract payments;
    private SignedCalls customer;

    @BeforeAll
    void startDatabase(@TempDir Path folder) throws IOException {
        store = new TestLedger(folder);
    }

    @AfterAll
    void stopDatabase() {
        store.close();
    }

    @AfterEach
    void stopZone() {
        zone.close();
    }

    @Test
    void usageBeyondTheLimitIsNeitherChargedNorEarned(@TempDir Path folder) throws IOException {
        start(folder, 2, 600);
        zone.use(1);
        zone.assertSettled();

        assertThat(funds().chargedMicros()).isEqualTo(600);
        assertThat(limit()).isEqualTo(new PotWallets.Limit(600, true, 0));
        assertThat(zone.ledger.<Set<String>>read(sql -> new PotWallets(sql).refusedAfter(0)))
                .containsExactly("shop");

        zone.post("/relay", customer.setLimit(2000));
        zone.use(1);
        zone.assertSettled();
        assertThat(funds().chargedMicros()).isEqualTo(1600);
        assertThat(limit().isOverLimit()).isFalse();
    }

    @Test
    void aWithdrawalOfEverythingStillPaysForTheOpenPeriod(@TempDir Path folder) throws IOException {
        start(folder, 2, 5000);
        zone.ledger.write(sql -> new Projects(sql).funding("shop", 1000, FundingState.FUNDED, 2000));
        zone.use(1);
        zone.assertSettled();

        zone.post("/relay", customer.requestWithdrawal(DEPOSIT));
        zone.use(1);

        zone.eventually(() -> assertThat(zone.tokens(CUSTOMER)).isEqualTo(DEPOSIT - 2000));
        zone.assertSettled();
    }

    @Test
    void aWithdrawalThatIsForcedDuringAnOutageIsNotSpentAgain(@TempDir Path folder) throws IOException {
        start(folder, 2, 5000);
        zone.use(1);
        zone.assertSettled();
        zone.stop();

        zone.owner.send(customer.requestWithdrawal(DEPOSIT));
        zone.chain.advance(23 * HOUR);
        zone.owner.send(payments.call("withdraw", CUSTOMER.address()));
        zone.restart(payments.pot(), SETTLER);
        zone.use(2);

        zone.assertSettled();
        assertThat(zone.tokens(CUSTOMER)).isEqualTo(DEPOSIT - 1000);
        assertThat(zone.book().sum(Kind.EARNED, "")).isEqualTo(1000);
    }

    @Test
    void heldEarningsReturnToTheCustomerOnceAndTheRestIsReleased(@TempDir Path folder) throws IOException {
        start(folder, 2, 5000);
        zone.ledger.write(sql -> new HeldEarnings(sql).setHoldBack(Duration.ofHours(2)));
        zone.use(3);
        zone.assertSettled();
        assertThat(finalTotal(Leaves.Kind.EARNED)).isEqualTo(900);

        assertThatThrownBy(() -> refund("a", 1801)).hasMessageContaining("amount is '$0.001801'");
        assertThat(refund("a", 1000)).isTrue();
        assertThat(refund("a", 1000)).isFalse();
        assertThatThrownBy(() -> refund("a", 1)).hasMessageContaining("id is 'a'");
        zone.use(1);
        zone.assertSettled();
        assertThat(funds().balanceMicros()).isEqualTo(DEPOSIT - 3000);
        assertThat(finalTotal(Leaves.Kind.EARNED)).isEqualTo(900);

        zone.ledger.write(sql -> new HeldEarnings(sql).setHoldBack(Duration.ZERO));
        zone.use(1);
        zone.eventually(() -> assertThat(finalTotal(Leaves.Kind.EARNED)).isEqualTo(5 * 900 - 1000));
    }

    @Test
    void creditsAndForfeitsSettleAndSurviveARestore(@TempDir Path folder) throws IOException {
        start(folder, 2, 5000);
        List.of(
                        TestLedger.finding(0, Finding.Kind.PASSING, ""),
                        TestLedger.finding(1, Finding.Kind.PASSING, ""),
                        TestLedger.finding(1, Finding.Kind.INTERRUPTED, "shop"),
                        TestLedger.finding(2, Finding.Kind.FAILING, ""))
                .forEach(new StoredEvidence(zone.ledger)::add);
        zone.use(2);
        zone.assertSettled();
        assertThat(finalTotal(Leaves.Kind.HELD)).isEqualTo(800);
        assertThat(finalTotal(Leaves.Kind.EARNED)).isZero();
        Path dump = zone.backUp();
        zone.use(1);
        zone.assertSettled();
        assertThat(funds().balanceMicros()).isEqualTo(DEPOSIT - 300);

        zone.restore(dump);
        zone.use(1);
        zone.assertSettled();
        assertThat(funds().balanceMicros()).isEqualTo(DEPOSIT - 1300);
        assertThat(finalTotal(Leaves.Kind.EARNED)).isEqualTo(900);
    }

    /** The pool has 1,000 of earnings when the thief charges another 3,000. */
    @ParameterizedTest
    @CsvSource({"0, 0, 0", "1200, 1200, 0", "3700, 3000, 700"})
    void settlementContinuesAfterAStolenKeyIsReplaced(
            long stolen, long customerLoss, long zoneLoss, @TempDir Path folder) throws IOException {
        start(folder, 2, 5000);
        zone.use(1);
        zone.assertSettled();
        zone.stop();
        steal(stolen);

        zone.owner.send(payments.call("setSettler", NEW_SETTLER.address(), true));
        zone.restart(payments.pot(), SETTLER);
        zone.eventually(() -> assertThat(zone.problem().orElse("")).contains("has replaced the settler"));
        zone.restart(payments.pot(), NEW_SETTLER);
        zone.use(1);
        if (zoneLoss > 0) {
            // A second revocation must not book the shortfall again.
            zone.owner.send(payments.call("setSettler", NEW_SETTLER.address(), true));
            zone.restart(payments.pot(), NEW_SETTLER);
            zone.eventually(
                    () -> assertThat(zone.ledger.<Long>read(sql -> sql.number("select pot_generation from ledger")))
                            .isEqualTo(2));
            zone.eventually(() -> assertThat(zone.problem().orElse("")).contains("The pool lacks $0.0007"));
            zone.deposit(payments, ZONE_KEY, zoneLoss, 0);
        }
        zone.use(1);

        zone.assertSettled();
        assertThat(zone.problem()).isEmpty();
        assertThat(funds().balanceMicros()).isEqualTo(DEPOSIT - 3000 - customerLoss);
        zone.post("/relay", zone.finalLeaves(payments).orElseThrow().claim(payments, NODE.address()));
        assertThat(zone.tokens(NODE)).isEqualTo(2700);
    }

    @Test
    void aWalletMovesWithOneSignatureAndEveryUnitStaysReachable(@TempDir Path folder) throws IOException {
        start(folder, 1, 0);
        zone.use(2);
        migrate();

        Call move = move(DEPOSIT - 4500);
        assertThat(zone.post("/move", move(DEPOSIT)).json()).contains("available in the former pot");
        assertThat(zone.post("/move", move).status()).isEqualTo(200);
        assertThat(zone.post("/move", move).json()).contains("already requested");
        zone.use(1);
        zone.eventually(() -> assertThat(funds().balanceMicros()).isEqualTo(DEPOSIT - 4500));
        zone.restart(payments.pot(), SETTLER);
        zone.use(2);

        zone.assertSettled();
        assertThat(funds().chargedMicros())
                .as("what the former pot no longer covered")
                .isEqualTo(500);
        zone.eventually(
                () -> assertThat(zone.finalLeaves(zone.first).orElseThrow().sumCredited())
                        .isEqualTo(4500));
        zone.post("/former/relay", zone.finalLeaves(zone.first).orElseThrow().claim(zone.first, NODE.address()));
        zone.post("/former/relay", zone.finalLeaves(zone.first).orElseThrow().claim(zone.first, ZONE_KEY.address()));
        zone.post("/relay", zone.finalLeaves(payments).orElseThrow().claim(payments, NODE.address()));
        assertThat(zone.tokens(NODE)).isEqualTo(5 * 900);
        assertThat(payments.token().balance(zone.first.pot().payments())).isZero();
    }

    @Test
    void aThiefsRootInTheFormerPotDoesNotStopTheNewOne(@TempDir Path folder) throws IOException {
        start(folder, 1, 0);
        zone.use(1);
        migrate();
        zone.eventually(() -> assertThat(zone.first.lastFinal()).isPresent());
        zone.deposit(payments, CUSTOMER, 120_000, 5000);
        zone.stop();
        Transactor.shared(payments.chain(), SETTLER)
                .send(zone.first.call("post", Word.ONE, zone.chain.timeSeconds(), 1000, 0));

        zone.owner.send(payments.call("setSettler", NEW_SETTLER.address(), true));
        zone.restart(payments.pot(), NEW_SETTLER);
        zone.use(1);

        zone.assertSettled();
        assertThat(funds().chargedMicros()).isEqualTo(1000);
    }

    @Test
    void aRestoredLedgerAdoptsARefundOfAllEarnings(@TempDir Path folder) throws IOException {
        start(folder, 2, 5000);
        zone.ledger.write(sql -> new HeldEarnings(sql).setHoldBack(Duration.ofHours(9)));
        // The period's root is delayed, so that it includes the refund.
        zone.owner.send(payments.call("setSettler", NEW_SETTLER.address(), false));
        zone.use(1);
        Path dump = zone.backUp();
        refund("all", 900);
        zone.stop();
        zone.owner.send(payments.call("setSettler", SETTLER.address(), false));
        zone.restart(payments.pot(), SETTLER);
        zone.assertSettled();

        zone.restore(dump);
        zone.idle();

        zone.assertSettled();
        assertThat(zone.book().sum(Kind.EARNED, "")).isEqualTo(100);
    }

    @Test
    void aLedgerFromBeforeTheMigrationAdoptsTheRootsOfBothPots(@TempDir Path folder) throws IOException {
        start(folder, 1, 0);
        zone.use(1);
        Path dump = zone.backUp();
        migrate();
        zone.post("/former/relay", new SignedCalls(zone.first, CUSTOMER).requestWithdrawal(DEPOSIT));
        zone.deposit(payments, CUSTOMER, 120_000, 5000);
        zone.use(1);
        zone.use(1);
        zone.assertSettled();
        zone.eventually(() -> assertThat(zone.tokens(CUSTOMER)).isEqualTo(DEPOSIT - 2000));

        zone.restore(dump);
        zone.use(1);

        zone.assertSettled();
        assertThat(funds().chargedMicros()).isEqualTo(2000);
        assertThat(zone.book().sum(Kind.EARNED, "")).isEqualTo(4000);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2})
    void theBooksAgreeAfterEveryPeriodOfARandomHistory(long seed, @TempDir Path folder) throws IOException {
        start(folder, 2, 1500);
        zone.ledger.write(sql -> new Projects(sql).funding("shop", 1000, FundingState.FUNDED, 2000));
        SplittableRandom random = new SplittableRandom(seed);
        for (int period = 0; period < 12; period++) {
            for (int action = 0; action < 2; action++) {
                act(random, period + "-" + action);
            }
            zone.use(random.nextInt(1, 3));
            zone.assertSettled();
        }
        assertThat(funds().chargedMicros()).isPositive();
    }

    private void act(SplittableRandom random, String id) {
        switch (random.nextInt(6)) {
            case 0 -> zone.deposit(payments, CUSTOMER, random.nextLong(1, 5000), 0);
            case 1 -> zone.owner.send(customer.setLimit(random.nextLong(2000)));
            case 2 ->
                zone.owner.send(customer.requestWithdrawal(
                        Math.max(0, funds().balanceMicros() - random.nextLong(-1000, 3000))));
            case 3 -> zone.ledger.write(sql -> new HeldEarnings(sql).setHoldBack(Duration.ofHours(random.nextInt(4))));
            case 4 -> {
                long held = zone.ledger
                        .read(sql -> new HeldEarnings(sql).byWallet())
                        .getOrDefault(NODE.address().toString(), 0L);
                if (held > 0) {
                    refund(id, random.nextLong(held) + 1);
                }
            }
            default ->
                zone.finalLeaves(payments)
                        .filter(leaves -> leaves.total(NODE.address(), Leaves.Kind.EARNED) > zone.tokens(NODE))
                        .ifPresent(leaves -> zone.owner.send(leaves.claim(payments, NODE.address())));
        }
    }

    private void start(Path folder, int version, long limitMicros) throws IOException {
        zone = new SettlingZone(store, folder, version);
        payments = zone.payments;
        customer = new SignedCalls(payments, CUSTOMER);
        zone.deposit(zone.first, CUSTOMER, DEPOSIT, limitMicros);
    }

    private void migrate() {
        PaymentsContract.open(
                zone.owner,
                PoolContract.deploy(zone.owner, payments.pot().token()),
                TestLedger.ZONE,
                SETTLER.address(),
                0,
                zone.first.state().terms());
        zone.restart(zone.first.pot(), SETTLER);
        zone.eventually(() -> assertThat(zone.isMigrated()).isTrue());
    }

    private Call move(long micros) {
        long deadline = zone.chain.timeSeconds() + HOUR + HOUR / 2;
        return new WalletCalls(payments, CUSTOMER.address(), deadline)
                .move(micros, 2000)
                .signedBy(CUSTOMER);
    }

    private void steal(long micros) {
        Transactor thief = Transactor.shared(payments.chain(), SETTLER);
        Leaves loot = new Leaves(payments.pot(), List.of(new Leaves.Leaf(THIEF.address(), Leaves.Kind.EARNED, micros)));
        thief.send(payments.call("charge", List.of(List.of(CUSTOMER.address(), 4000))));
        thief.send(payments.call("post", loot.root(), zone.chain.timeSeconds()));
        zone.chain.advance(10);
        if (micros > 0) {
            thief.send(loot.claim(payments, THIEF.address()));
        }
    }

    private boolean refund(String id, long micros) {
        return zone.ledger.change(
                sql -> new HeldEarnings(sql).refund(id, NODE.address().toString(), WALLET, micros, "downtime"));
    }

    private long finalTotal(Leaves.Kind kind) {
        return zone.finalLeaves(payments).orElseThrow().total(NODE.address(), kind);
    }

    private PotWallets.Limit limit() {
        return zone.ledger.read(sql -> new PotWallets(sql).limit(WALLET));
    }

    private PoolContract.Funds funds() {
        return payments.pool().orElseThrow().funds(CUSTOMER.address());
    }
}
