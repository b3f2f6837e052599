// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Word;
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

    /** The salt is the wallet's total so far, so a retry cannot deposit twice while the first attempt is pending. */
    public UnsignedCall deposit(long micros) {
        Pot pot = payments.pot();
        Word salt = TypedData.hash(
                pot.payments().toWord(), Word.of(payments.account(wallet).depositedMicros()));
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

    public UnsignedCall requestWithdrawal(long micros) {
        return request("requestWithdrawal", "Withdrawal", micros);
    }

    /** Zero turns automatic claims off. */
    public UnsignedCall setAutoClaim(long thresholdMicros) {
        return request("setAutoClaim", "AutoClaim", thresholdMicros);
    }

    private UnsignedCall request(String function, String type, long micros) {
        Pot pot = payments.pot();
        Word nonce = payments.contract().view("nonces", wallet).asWord();
        return new UnsignedCall(
                new TypedMessage(
                        new TypedData("StateMesh Payments", pot.chainId(), pot.payments()),
                        type + FIELDS,
                        List.of(pot.zone(), wallet.toWord(), Word.of(micros), nonce, Word.of(deadline))),
                signed -> payments.call(function, wallet, micros, deadline, signed.toBytes()));
    }
}
