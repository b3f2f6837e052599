// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.settle;

import static org.assertj.core.api.Assertions.assertThat;

import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.contract.DevPayments;
import net.statemesh.payments.contract.PaymentsContract;
import net.statemesh.payments.contract.PoolContract;
import net.statemesh.payments.contract.SignedCalls;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Json;
import net.statemesh.payments.evm.MemoryChain;
import net.statemesh.payments.evm.Transactor;
import net.statemesh.payments.tree.Leaves;

/** A second-version pot on a chain in memory, with a zone that takes steps only when a test says so, and a customer who has deposited. */
public final class TestPool {
    public static final long HOUR = 3600;
    public static final long DEPOSIT = 16_800_000;

    /** This is the default limit for the deposit. */
    public static final long LIMIT = 100_000;

    public static final SigningKey OWNER = SigningKey.of(Word.of(1));
    public static final SigningKey SETTLER = SigningKey.of(Word.of(2));
    public static final SigningKey CUSTOMER = SigningKey.of(Word.of(3));
    public static final SigningKey OPERATOR = SigningKey.of(Word.of(4));

    /** The time is in the past, because a wallet signs no deadline that is far ahead of its own clock. */
    public final MemoryChain node = new MemoryChain(7, 1_700_000_000);

    public final Transactor owner = Transactor.shared(new Chain(node), OWNER);
    public final PaymentsContract payments =
            new PaymentsContract(owner.chain(), DevPayments.installCurrent(owner, "dev", SETTLER.address()));
    public final PoolContract pool = payments.pool().orElseThrow();
    public final MemoryPoolLedger ledger = new MemoryPoolLedger();
    public final ManualSettlement zone = new ManualSettlement(pool, SETTLER, ledger);

    public TestPool() {
        give(CUSTOMER.address(), DEPOSIT);
        assertThat(relay(new SignedCalls(payments, CUSTOMER).deposit(DEPOSIT)).status())
                .isEqualTo(200);
    }

    public void give(Address wallet, long micros) {
        owner.send(payments.token().contract().call("transfer", wallet, micros));
    }

    /** Closes an hour in which the customer has spent an amount. */
    public void closePeriod(long micros) {
        ledger.charge(CUSTOMER.address(), OPERATOR.address(), micros);
        node.advance(HOUR);
        ledger.closePeriod(node.timeSeconds());
    }

    /** Closes an hour, and lets its root become final. */
    public void settle(long micros) {
        closePeriod(micros);
        zone.step();
        node.advance(10);
        zone.step();
    }

    public Settlement.Response relay(Call call) {
        return zone.service()
                .handle(
                        "POST",
                        "/relay",
                        Json.tree(new Relay.Request(call.input())).toString());
    }

    public Leaves finalLeaves() {
        return Leaves.parse(zone.service().handle("GET", "/leaves", "").json());
    }

    public long tokens(SigningKey wallet) {
        return payments.token().balance(wallet.address()).longValueExact();
    }

    public long transactionsOf(SigningKey account) {
        return Long.decode(owner.chain()
                .request("eth_getTransactionCount", account.address().toString(), "latest")
                .asText());
    }
}
