// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import java.math.BigInteger;
import net.statemesh.contracts.Abi;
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
     * Deploys the contracts, opens the zone's pot, and gives its settler MESH. The account receives the whole supply. A zone that has a
     * first-version pot keeps it, and any other gets one of the second version.
     */
    public static Pot installCurrent(Transactor account, String zoneName, Address settler) {
        Address token = deployToken(account);
        Pot first = new Pot(
                account.chain().id(),
                PaymentsContract.firstVersionAddress(token),
                token,
                Abi.digest("(address,string)", account.address(), zoneName));
        boolean keepsFirst = new PaymentsContract(account.chain(), first).exists();
        return open(account, keepsFirst ? first.payments() : PoolContract.deploy(account, token), zoneName, settler);
    }

    /** Like {@link #installCurrent}, but the pot is always of the first version. */
    public static Pot install(String rpcUrl, SigningKey account, String zoneName, Address settler) {
        return install(Transactor.shared(Chain.at(rpcUrl), account), zoneName, settler);
    }

    public static Pot install(Transactor account, String zoneName, Address settler) {
        return open(account, deploy(account), zoneName, settler);
    }

    private static Pot open(Transactor account, Address payments, String zoneName, Address settler) {
        fundGas(account, settler);
        Terms terms = new Terms(account.address(), DISPUTE_SECONDS, Terms.DEFAULT_EXIT_DELAY.toSeconds(), DOLLAR);
        return PaymentsContract.open(account, payments, zoneName, settler, HOURLY_CAP_MICROS, terms);
    }

    /** Deploys the stablecoin and the first version of the contract. */
    public static Address deploy(Transactor account) {
        return account.deploy(PaymentsContract.creation(deployToken(account)), Word.ZERO);
    }

    /** Deploys the stablecoin and the second version of the contract, unless the chain has the first one. */
    public static Address deployCurrent(Transactor account) {
        return PaymentsContract.deployFor(account, deployToken(account));
    }

    public static Address deployToken(Transactor account) {
        return account.deploy(
                Token.creation("Development Dollar", "devUSD", account.address(), SUPPLY_MICROS), Word.ZERO);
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

    /** Raises the lifetime deposits of another wallet to a total. */
    public static void sponsorUpTo(Transactor account, Pot pot, Address wallet, long totalMicros) {
        PaymentsContract payments = new PaymentsContract(account.chain(), pot);
        long missing = totalMicros - payments.account(wallet).depositedMicros();
        if (missing > 0) {
            new Token(account.chain(), pot.token()).allow(account, pot.payments(), BigInteger.valueOf(missing));
            account.send(payments.call("deposit", wallet, missing));
        }
    }
}
