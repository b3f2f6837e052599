// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.wallet;

import java.util.Optional;
import java.util.OptionalLong;
import net.statemesh.api.price.Amounts;
import net.statemesh.cli.Session;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.payments.contract.HourlyLimits;
import net.statemesh.payments.contract.PoolContract;
import net.statemesh.payments.contract.SignedCalls;

/** Deposits a wallet's tokens, and gives the wallet an hourly limit. */
public record Depositor(Session session, ZonePot pot, SigningKey wallet) {
    /**
     * Returns the hash of the deposit's transaction.
     *
     * @param limitMicros the hourly limit that the user has chosen. Without one, the wallet keeps its limit or gets the default.
     */
    public String deposit(long micros, OptionalLong limitMicros) {
        pot.payments().pot().requireSafeForDeposits();
        SignedCalls calls = new SignedCalls(pot.payments(), wallet);
        long first =
                Math.min(limitMicros.orElseGet(() -> defaultLimit(micros)), HourlyLimits.highestWithDeposit(micros));
        // A lower limit comes first, so that the deposit is never exposed to the earlier one.
        limitMicros.ifPresent(limit -> {
            if (funds().filter(funds -> funds.hourlyLimitMicros() > limit).isPresent()) {
                setLimit(limit);
            }
        });
        String hash = pot.submit(calls.deposit(micros, first), () -> wallet);
        limitMicros.ifPresent(this::setLimit);
        return hash;
    }

    /** A deposit that arrives through a bridge sets no limit, and pays for nothing without one. */
    public void setFirstLimit(long depositMicros) {
        if (funds().filter(funds -> !funds.hasLimit()).isPresent()) {
            setLimit(defaultLimit(depositMicros));
        }
    }

    void setLimit(long micros) {
        if (funds().filter(funds -> funds.hasLimit() && funds.hourlyLimitMicros() == micros)
                .isEmpty()) {
            pot.submit(new SignedCalls(pot.payments(), wallet).setLimit(micros), () -> wallet);
        }
    }

    /** Tells the user the wallet's limit, and warns if its projects cost almost as much. */
    public void showLimit() {
        funds().ifPresent(funds -> {
            session.console()
                    .progress("The zone can charge this wallet at most " + Amounts.format(funds.hourlyLimitMicros())
                            + " per hour. To change that, run: statemesh wallet limit AMOUNT");
            warning(funds.hourlyLimitMicros(), hourlyCost())
                    .ifPresent(text -> session.console().progress("Warning: " + text));
        });
    }

    static Optional<String> warning(long limitMicros, long costMicros) {
        return Optional.of("The wallet's projects cost " + Amounts.format(costMicros)
                        + " per hour. A project is paused if they exceed the limit of " + Amounts.format(limitMicros)
                        + ".")
                .filter(_ -> HourlyLimits.isNearlyReached(limitMicros, costMicros));
    }

    long defaultLimit(long depositMicros) {
        return HourlyLimits.byDefault(depositMicros, hourlyCost());
    }

    long hourlyCost() {
        return pot.ledger(wallet.address())
                .map(ledger -> ledger.path("hourlyMicros").asLong())
                .orElse(0L);
    }

    Optional<PoolContract.Funds> funds() {
        return pot.payments().pool().map(pool -> pool.funds(wallet.address()));
    }
}
