// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import java.math.BigInteger;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.Transactor;

/**
 * Sets up payments on a development chain. Every step is idempotent, and zones with the same account share the
 * contracts.
 */
public final class DevPayments {
    private static final long DOLLAR = 1_000_000;
    private static final long SUPPLY_MICROS = 1_000_000_000 * DOLLAR;
    private static final long HOURLY_CAP_MICROS = 1_000_000 * DOLLAR;
    private static final long DISPUTE_SECONDS = 10;
    private static final BigInteger GAS_WEI = BigInteger.TEN.pow(20);

    private DevPayments() {}

    /**
     * Deploys the contracts, opens the zone's pot, and gives its settler MESH. The account receives the whole supply.
     */
    public static Pot install(String rpcUrl, SigningKey account, String zoneName, Address settler) {
        return install(Transactor.shared(Chain.at(rpcUrl), account), zoneName, settler);
    }

    public static Pot install(Transactor account, String zoneName, Address settler) {
        Address payments = deploy(account);
        fundGas(account, settler);
        Terms terms = new Terms(account.address(), DISPUTE_SECONDS, Terms.DEFAULT_EXIT_DELAY.toSeconds(), DOLLAR);
        return PaymentsContract.open(account, payments, zoneName, settler, HOURLY_CAP_MICROS, terms);
    }

    public static Address deploy(Transactor account) {
        Address token = account.deploy(
                Token.creation("Development Dollar", "devUSD", account.address(), SUPPLY_MICROS), Word.ZERO);
        return account.deploy(PaymentsContract.creation(token), Word.ZERO);
    }

    public static void fundGas(Transactor account, Address service) {
        if (account.chain().balanceWei(service).compareTo(GAS_WEI.shiftRight(1)) < 0) {
            account.send(Call.payment(service, GAS_WEI));
        }
    }

    /** Raises the account's lifetime deposits to a total. */
    public static void depositUpTo(String rpcUrl, SigningKey account, Pot pot, long totalMicros) {
        PaymentsContract payments = new PaymentsContract(Chain.at(rpcUrl), pot);
        long missing = totalMicros - payments.account(account.address()).depositedMicros();
        if (missing > 0) {
            Transactor.shared(payments.chain(), account).send(new SignedCalls(payments, account).deposit(missing));
        }
    }
}
