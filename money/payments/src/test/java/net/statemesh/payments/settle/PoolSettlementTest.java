// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import static net.statemesh.payments.settle.TestPool.CUSTOMER;
import static net.statemesh.payments.settle.TestPool.DEPOSIT;
import static net.statemesh.payments.settle.TestPool.HOUR;
import static net.statemesh.payments.settle.TestPool.LIMIT;
import static net.statemesh.payments.settle.TestPool.OPERATOR;
import static net.statemesh.payments.settle.TestPool.OWNER;
import static net.statemesh.payments.settle.TestPool.SETTLER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.contract.DepositAuthorization;
import net.statemesh.payments.contract.DevPayments;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.contract.SignedCalls;
import net.statemesh.payments.contract.WalletCalls;
import net.statemesh.payments.contract.Withdrawals;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.Rpc;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PoolSettlementTest {
    private final TestPool zone = new TestPool();
    private final PaymentsContract payments = zone.payments;
    private final SignedCalls customer = new SignedCalls(payments, CUSTOMER);

    @Test
    void existingZonesFindTheirContract() {
        assertThat(payments.pot().payments())
                .as("a change of the bytecode or its arguments strands existing pots")
                .hasToString("0x405a8cbf1fc37f23a1174e11c2001d7c6dc66bae");
        assertThat(new Pot(7, payments.pot().token(), payments.pot().token(), Word.ONE).version())
                .as("any other contract")
                .isOne();
    }

    @Test
    void aZoneWithAFirstVersionPotKeepsIt() {
        Pot first = DevPayments.install(zone.owner, "old", SETTLER.address());

        assertThat(DevPayments.installCurrent(zone.owner, "old", SETTLER.address()))
                .isEqualTo(first);
        assertThat(DevPayments.installCurrent(zone.owner, "dev", SETTLER.address()))
                .isEqualTo(payments.pot());
    }

    @Test
    void walletsWithoutGasDepositLimitWithdrawAndClaim() {
        assertThat(zone.pool.funds(CUSTOMER.address()).hourlyLimitMicros()).isEqualTo(LIMIT);
        zone.relay(customer.setLimit(700));
        zone.settle(700);
        zone.relay(zone.finalLeaves().claim(payments, OPERATOR.address()));
        zone.relay(new SignedCalls(payments, OPERATOR).setAutoClaim(500));
        zone.node.advance(HOUR);
        zone.relay(customer.requestWithdrawal(DEPOSIT));
        zone.settle(500);

        assertThat(zone.tokens(OPERATOR)).isEqualTo(1_200);
        assertThat(zone.tokens(CUSTOMER)).isEqualTo(DEPOSIT - 1_200);
        assertThat(payments.token().balance(payments.pot().payments())).isZero();
        assertThat(zone.transactionsOf(CUSTOMER) + zone.transactionsOf(OPERATOR))
                .isZero();
        assertThat(payments.account(CUSTOMER.address()))
                .isEqualTo(new PaymentsContract.Account(DEPOSIT, 0, DEPOSIT - 1_200, 0));
        assertThat(payments.state().claimedMicros()).isEqualTo(1_200);
    }

    @Test
    void aPeriodTakesOneTransactionAndAnIdleOneNone() {
        long before = zone.transactionsOf(SETTLER);
        zone.settle(5);
        zone.settle(5);
        zone.settle(0);
        assertThat(zone.transactionsOf(SETTLER) - before).isEqualTo(2);
        assertThat(zone.pool.poolMicros()).isEqualTo(10);

        zone.node.advance(12 * HOUR);
        zone.settle(0);
        assertThat(payments.lastFinal().orElseThrow().index())
                .as("the root that keeps held earnings held")
                .isEqualTo(2);
    }

    @Test
    @Tag("slow")
    void manyWalletsAreChargedInBatches() {
        List<Address> wallets = IntStream.rangeClosed(0, PoolSettler.CHARGES_PER_TRANSACTION)
                .mapToObj(index -> {
                    SigningKey key = SigningKey.of(Word.of(100 + index));
                    zone.give(key.address(), 168);
                    zone.owner.send(new SignedCalls(payments, key).deposit(168));
                    zone.ledger.charge(key.address(), OPERATOR.address(), 1);
                    return key.address();
                })
                .toList();
        long before = zone.transactionsOf(SETTLER);

        zone.settle(0);

        assertThat(zone.transactionsOf(SETTLER) - before).isEqualTo(2);
        assertThat(zone.pool.funds(wallets).values())
                .extracting(PoolContract.Funds::chargedMicros)
                .containsOnly(1L);
    }

    @Test
    void aCrashAfterAnyRequestChargesAndPaysExactlyOnce() {
        int periods = 0;
        for (boolean crashed = true; crashed; ) {
            AtomicInteger left = new AtomicInteger(++periods);
            Rpc dying = (method, params) -> {
                JsonNode response = zone.node.exchange(method, params);
                if (left.decrementAndGet() == 0) {
                    throw new IllegalStateException("killed");
                }
                return response;
            };
            zone.owner.send(customer.requestWithdrawal(10));
            zone.closePeriod(1);
            try {
                new ManualSettlement(
                                new PoolContract(new PaymentsContract(new Chain(dying), payments.pot())),
                                SETTLER,
                                zone.ledger)
                        .step();
                crashed = false;
            } catch (IllegalStateException _) {
                new ManualSettlement(zone.pool, SETTLER, zone.ledger).step();
            }
            assertThat(payments.last().orElseThrow().index()).isEqualTo(periods - 1);
            assertThat(zone.pool.poolMicros()).isEqualTo(periods);
            assertThat(zone.tokens(CUSTOMER)).isEqualTo(10L * periods);
        }
        assertThat(periods).isGreaterThan(20);
    }

    @Test
    void aDisputeDelaysNeitherChargesNorWithdrawalsAndEndsWithoutTheArbiter() {
        zone.closePeriod(900);
        zone.zone.step();
        payments.token().allow(zone.owner, payments.pot().payments(), BigInteger.valueOf(DEPOSIT));
        zone.owner.send(
                payments.call("dispute", payments.pending().orElseThrow().root(), "overcharged"));
        zone.relay(customer.requestWithdrawal(7));

        assertThatThrownBy(() -> zone.settle(100)).hasMessageContaining("disputes the root");
        assertThat(zone.pool.poolMicros()).isEqualTo(1_000);
        assertThat(zone.tokens(CUSTOMER)).isEqualTo(7);

        zone.node.advance(24 * HOUR);
        zone.settle(0);
        assertThat(payments.pending().orElseThrow().disputed()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1000, 1000", "1001, 0", "5000, 0", "5001, 1000"})
    void aWithdrawalIsSplitOnlyIfNeitherPotCoversIt(long micros, long fromFormer) {
        JsonNode ledger = Json.object().put("availableMicros", 6000).put("formerMicros", 1000);

        assertThat(new Withdrawals(payments, CUSTOMER.address(), Optional.of(ledger)).formerPartOf(micros))
                .isEqualTo(fromFormer);
    }

    @Test
    void inconsistentTotalsAreNeitherPostedNorCharged() {
        zone.ledger.add(new PoolLedger.Totals(OWNER.address(), 0, 0, 1, 0));

        assertThatThrownBy(() -> zone.settle(100)).hasMessageContaining("earned 101 micro-dollars but spent 100");
        assertThat(zone.pool.poolMicros()).isZero();
    }

    @Test
    void theRelayLendsItsKeyToNothingElse() {
        for (Call call : List.of(
                payments.call("charge", List.of(List.of(CUSTOMER.address(), 1))),
                payments.call("release", CUSTOMER.address(), 1),
                payments.call("withdraw", CUSTOMER.address()),
                zone.pool.batch(List.of(customer.setLimit(1))))) {
            assertThat(zone.relay(call).json()).contains("SM-PAY-005");
        }
        assertThat(zone.relay(payments.call("setLimit", SETTLER.address(), 1, 0, Bytes.EMPTY))
                        .json())
                .contains("OutsideSignatureValidity");
        assertThat(zone.relay(customer.deposit(1)).json()).contains("below $0.01");
        assertThat(zone.zone.service().handle("POST", "/move", "{}").json()).contains("no former pot");
    }

    @Test
    void onlyAWalletsOwnSignatureOfAMoveCountsAsOne() {
        WalletCalls calls = new WalletCalls(payments, CUSTOMER.address(), WalletCalls.nextDeadline(payments));

        assertThat(DepositAuthorization.signedIn(
                        payments, calls.move(50, 0).signedBy(CUSTOMER).input()))
                .hasValueSatisfying(move -> assertThat(move.isMove()).isTrue());
        assertThat(DepositAuthorization.signedIn(
                        payments, calls.move(50, 0).signedBy(OWNER).input()))
                .isEmpty();
        assertThat(DepositAuthorization.signedIn(
                        payments, calls.deposit(50).signedBy(CUSTOMER).input()))
                .hasValueSatisfying(deposit -> assertThat(deposit.isMove()).isFalse());
    }
}
