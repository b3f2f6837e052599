// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.PaymentErrors;
import net.statemesh.payments.evm.Chain;
import net.statemesh.payments.evm.TypedData;
import net.statemesh.payments.evm.TypedMessage;
import net.statemesh.payments.evm.UnsignedCall;

/**
 * The calls that a wallet signs, so that any account can pay their gas.
 *
 * @param deadline when the signature expires, in seconds since the Unix epoch
 */
public record WalletCalls(PaymentsContract payments, Address wallet, long deadline) {
    private static final Duration VALIDITY = Duration.ofMinutes(10);
    private static final String FIELDS = "(bytes32 zone,address wallet,uint64 amount,uint256 nonce,uint256 deadline)";

    /** The deadline of a signature that is made now. The last block of a chain that has just restarted can be old. */
    public static long nextDeadline(Chain chain) {
        return Math.max(chain.block().timeSeconds(), Instant.now().getEpochSecond()) + VALIDITY.toSeconds();
    }

    /**
     * Like {@link #nextDeadline(Chain)}, for a pot of either version. The second accepts a signature only in the hour before its deadline, so a
     * chain node that reports a future time must not be able to postpone that hour.
     */
    public static long nextDeadline(PaymentsContract payments) {
        return payments.pool().isEmpty()
                ? nextDeadline(payments.chain())
                : deadlineAfter(payments.chain(), PoolContract.SIGNATURE_LIFE.dividedBy(2));
    }

    public static long deadlineAfter(Chain chain, Duration time) {
        return Math.min(chain.block().timeSeconds(), Instant.now().getEpochSecond()) + time.toSeconds();
    }

    /** A wallet without a limit gets the default one for projects that cost nothing yet. */
    public UnsignedCall deposit(long micros) {
        return deposit(micros, HourlyLimits.byDefault(micros, 0));
    }

    /** The salt is the wallet's total so far, so a retry cannot deposit twice while the first attempt is pending.
     *
     * @param firstLimitMicros becomes the hourly limit in a second-version pot, unless the wallet has set one before
     */
    public UnsignedCall deposit(long micros, long firstLimitMicros) {
        Pot pot = payments.pot();
        Word salt = TypedData.hash(
                pot.payments().toWord(), Word.of(payments.account(wallet).depositedMicros()));
        if (pot.version() == 2) {
            return new DepositAuthorization(wallet, micros, limitOr(firstLimitMicros), deadline, salt).call(payments);
        }
        return new UnsignedCall(
                payments.token()
                        .authorization(wallet, pot.payments(), micros, deadline, TypedData.hash(pot.zone(), salt)),
                signed -> payments.call(
                        "depositWithAuthorization",
                        wallet,
                        micros,
                        deadline,
                        salt,
                        signed.v(),
                        signed.r(),
                        signed.s()));
    }

    /** Returns the deposit that completes a {@link MovePlan move} from the zone's former pot into this one. */
    public UnsignedCall move(long micros, long firstLimitMicros) {
        return DepositAuthorization.ofMove(wallet, micros, limitOr(firstLimitMicros), deadline)
                .call(payments);
    }

    /** In a first-version pot, this adds to the wallet's open requests. In a second-version pot, it replaces them. */
    public UnsignedCall requestWithdrawal(long micros) {
        return request("requestWithdrawal", "Withdrawal" + FIELDS, micros);
    }

    public UnsignedCall setLimit(long hourlyMicros) {
        if (payments.pool().isEmpty()) {
            throw PaymentErrors.error(
                    PaymentErrors.INVALID,
                    "The zone's pot is of the first version, which has no limit for each wallet.",
                    "ask the zone's owner to run: statemesh settlement migrate");
        }
        return request("setLimit", "Limit" + FIELDS.replace("amount", "microDollarsPerHour"), hourlyMicros);
    }

    /** Zero turns automatic claims off. */
    public UnsignedCall setAutoClaim(long thresholdMicros) {
        return request("setAutoClaim", "AutoClaim" + FIELDS, thresholdMicros);
    }

    private long limitOr(long firstLimitMicros) {
        PoolContract.Funds funds = payments.pool().orElseThrow().funds(wallet);
        return funds.hasLimit() ? funds.hourlyLimitMicros() : firstLimitMicros;
    }

    private UnsignedCall request(String function, String type, long micros) {
        Pot pot = payments.pot();
        Word nonce = payments.contract().view("nonces", wallet).asWord();
        return new UnsignedCall(
                new TypedMessage(
                        new TypedData(
                                pot.version() == 2 ? "StateMesh Payments V2" : "StateMesh Payments",
                                pot.chainId(),
                                pot.payments()),
                        type,
                        List.of(pot.zone(), wallet.toWord(), Word.of(micros), nonce, Word.of(deadline))),
                signed -> payments.call(function, wallet, micros, deadline, signed.toBytes()));
    }
}
