// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.contract.DevPayments;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.Pot;
import net.statemesh.payments.contract.RelayedCall;
import net.statemesh.payments.contract.SignedCalls;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.MemoryChain;
import net.statemesh.payments.evm.Rpc;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.tree.Leaves;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SettlementTest {
    private static final long DEPOSIT = 5_000_000;
    private static final SigningKey OWNER = SigningKey.of(Word.of(1));
    private static final SigningKey SETTLER = SigningKey.of(Word.of(2));
    private static final SigningKey CUSTOMER = SigningKey.of(Word.of(3));
    private static final SigningKey OPERATOR = SigningKey.of(Word.of(4));

    private final MemoryChain node = new MemoryChain(7, 1_800_000_000);
    private final Transactor owner = Transactor.shared(new Chain(node), OWNER);
    private final Pot pot = DevPayments.install(owner, "dev", SETTLER.address());
    private final PaymentsContract payments = new PaymentsContract(owner.chain(), pot);
    private final MemoryLedger ledger = new MemoryLedger();
    private final ManualSettlement zone = new ManualSettlement(payments, SETTLER, ledger);
    private final SignedCalls customer = new SignedCalls(payments, CUSTOMER);

    @BeforeEach
    void deposit() {
        owner.send(payments.token().contract().call("transfer", CUSTOMER.address(), DEPOSIT));
        owner.send(customer.deposit(DEPOSIT));
        zone.step();
    }

    @Test
    void installingAgainSendsNothingAndASecondZoneSharesTheContracts() {
        long head = owner.chain().block().number();
        assertThat(DevPayments.install(owner, "dev", SETTLER.address())).isEqualTo(Pot.parse(pot.toJson()));
        assertThat(owner.chain().block().number()).isEqualTo(head);

        Pot second = DevPayments.install(owner, "second", OPERATOR.address());
        assertThat(second.payments()).isEqualTo(pot.payments());
        assertThat(new PaymentsContract(owner.chain(), second).events(0, head)).isEmpty();
    }

    @Test
    void existingDevelopmentZonesFindTheirContracts() {
        assertThat(pot.payments())
                .as("a change of the bytecode or its arguments strands existing pots")
                .hasToString("0xfd8f4b853b795279e26b13075da6255d0b238ed5");
    }

    @Test
    void walletsArePaidWithoutSendingATransaction() {
        settle(700);
        relay(Leaves.parse(zone.service().handle("GET", "/leaves", "").json()).claim(payments, OPERATOR.address()));
        relay(new SignedCalls(payments, OPERATOR).setAutoClaim(500));
        settle(499);
        assertThat(balance(OPERATOR)).isEqualTo(700);

        relay(customer.requestWithdrawal(DEPOSIT));
        settle(1);
        assertThat(balance(OPERATOR)).isEqualTo(1_200);
        assertThat(balance(CUSTOMER)).isEqualTo(DEPOSIT - 1_200);
        assertThat(payments.token().balance(pot.payments())).isZero();
    }

    @Test
    void aCrashAfterAnyRequestPostsAndPaysExactlyOnce() {
        settle(1);
        relay(new SignedCalls(payments, OPERATOR).setAutoClaim(1));
        int periods = 1;
        for (boolean crashed = true; crashed; ) {
            AtomicInteger left = new AtomicInteger(periods++);
            Rpc dying = (method, params) -> {
                JsonNode response = node.exchange(method, params);
                if (left.decrementAndGet() == 0) {
                    throw new IllegalStateException("killed");
                }
                return response;
            };
            closePeriod(1);
            try {
                new ManualSettlement(new PaymentsContract(new Chain(dying), pot), SETTLER, ledger).step();
                crashed = false;
            } catch (IllegalStateException _) {
                new ManualSettlement(payments, SETTLER, ledger).step();
            }
            assertThat(payments.view("rootCount").asLong()).isEqualTo(periods);
            assertThat(balance(OPERATOR)).isEqualTo(periods - 1);
        }
        assertThat(periods).isGreaterThan(20);
    }

    @Test
    void anIdleZonePostsOnlyToKeepItsPotOpen() {
        settle(5);
        settle(0);
        assertThat(payments.view("rootCount").asLong()).isOne();
        node.advance(Duration.ofDays(2).toSeconds());
        settle(0);
        assertThat(payments.view("rootCount").asLong()).isEqualTo(2);
    }

    @Test
    void totalsThatWouldLeaveSomeoneUnpaidAreNotPosted() {
        settle(100);
        ledger.add(OWNER.address(), 0, 1, 0);
        assertThatThrownBy(() -> settle(0)).hasMessageContaining("earned 101");
        ledger.add(CUSTOMER.address(), 2, 0, 0);
        assertThatThrownBy(() -> settle(0)).hasMessageContaining("earned 101 micro-dollars but spent 102");
        ledger.add(CUSTOMER.address(), -2, 0, 0);
        ledger.add(OPERATOR.address(), 0, -1, 0);
        assertThatThrownBy(() -> settle(0)).hasMessageContaining("lower than in the last final root");
        assertThatThrownBy(() -> settle(DEPOSIT)).hasMessageContaining("more than the pot has received");
        assertThat(payments.view("rootCount").asLong()).isOne();
    }

    @Test
    void anUpheldDisputeIsFollowedByACorrectedRoot() {
        closePeriod(900);
        zone.step();
        Word root = payments.pending().orElseThrow().root();
        payments.token().allow(owner, pot.payments(), BigInteger.valueOf(DEPOSIT));
        owner.send(payments.call("dispute", root, "overcharged"));
        assertThatThrownBy(() -> settle(0)).hasMessageContaining("disputes the root");
        owner.send(payments.call("resolve", root, true));
        assertThatThrownBy(() -> settle(0)).hasMessageContaining("RootRejected");
        settle(-400);
        assertThat(payments.lastFinal().orElseThrow().earnedMicros()).isEqualTo(500);
    }

    @Test
    void theRelayLendsItsKeyToNothingElse() {
        assertThat(relay(payments.call("post", Word.ONE, node.timeSeconds(), 0, 0)))
                .contains("SM-PAY-005");
        assertThat(relay(payments.call("requestWithdrawal", SETTLER.address(), 1, 0, Bytes.EMPTY)))
                .contains("SignatureExpired");
        assertThat(relay(customer.setAutoClaim(1))).contains("no settled earnings");
        PaymentsContract other =
                new PaymentsContract(owner.chain(), DevPayments.install(owner, "other", SETTLER.address()));
        assertThat(relay(new SignedCalls(other, OWNER).deposit(DEPOSIT))).contains("for this zone");
        for (String body : List.of("", "null", "{}", "[]", "{\"input\":null}", "{\"input\":\"0xz\"}")) {
            assertThat(zone.service().handle("POST", "/relay", body).status())
                    .as(body)
                    .isEqualTo(400);
        }
    }

    @Test
    void theRelayRefusesADepositIntoAFirstVersionPot() {
        assertThat(relay(new SignedCalls(payments, OWNER).deposit(DEPOSIT)))
                .contains(PaymentErrors.UNSAFE_CONTRACT.code());
        assertThat(payments.account(OWNER.address()).depositedMicros()).isZero();
    }

    @Test
    void onlyAWalletsOwnRequestsUseItsQuota() {
        for (int i = 0; i < RelayQuota.MAX_PER_WALLET_AND_HOUR; i++) {
            Call request = customer.requestWithdrawal(1);
            assertThat(relay(request)).contains("transaction\":");
            assertThat(relay(request)).contains("InvalidSignature");
        }
        assertThat(relay(customer.requestWithdrawal(1))).contains("hourly limit");
        node.advance(3_600);
        assertThat(relay(customer.requestWithdrawal(1))).contains("transaction\":");
    }

    @Test
    void onlyTheRequestedTransactionConfirmsARelayedCall() {
        long before = owner.chain().block().number();
        Call request = customer.requestWithdrawal(7);
        JsonNode receipt = owner.send(request);

        assertThat(tookEffect(request, receipt, before)).isTrue();
        assertThat(tookEffect(request, receipt, before + 1)).isFalse();
        assertThat(tookEffect(customer.requestWithdrawal(8), receipt, before)).isFalse();
        assertThat(tookEffect(customer.deposit(7), receipt, before)).isFalse();
        assertThat(tookEffect(new SignedCalls(payments, OWNER).requestWithdrawal(7), receipt, before))
                .isFalse();

        Call deposit = new SignedCalls(payments, OWNER).deposit(7);
        assertThat(tookEffect(deposit, owner.send(deposit), before)).isTrue();
        Call automatic = customer.setAutoClaim(7);
        assertThat(tookEffect(automatic, owner.send(automatic), before)).isTrue();

        settle(700);
        Call claim =
                Leaves.parse(zone.service().handle("GET", "/leaves", "").json()).claim(payments, OPERATOR.address());
        assertThat(tookEffect(claim, receipt, before)).isFalse();
        assertThat(tookEffect(claim, owner.send(claim), before)).isTrue();
    }

    private boolean tookEffect(Call call, JsonNode receipt, long afterBlock) {
        return RelayedCall.parse(pot, call.input()).orElseThrow().tookEffect(payments, receipt, afterBlock);
    }

    private void closePeriod(long micros) {
        ledger.charge(CUSTOMER.address(), OPERATOR.address(), micros);
        node.advance(60);
        ledger.closePeriod(node.timeSeconds());
    }

    private void settle(long micros) {
        closePeriod(micros);
        zone.step();
        node.advance(10);
        zone.step();
    }

    private String relay(Call call) {
        return zone.service()
                .handle(
                        "POST",
                        "/relay",
                        Json.tree(new Relay.Request(call.input())).toString())
                .json();
    }

    private long balance(SigningKey wallet) {
        return payments.token().balance(wallet.address()).longValueExact();
    }
}
