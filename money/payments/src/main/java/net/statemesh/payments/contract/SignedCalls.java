// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import java.time.Duration;
import java.time.Instant;
import net.statemesh.contracts.Signatures;
import net.statemesh.evm.crypto.SigningKey;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.evm.Call;
import net.statemesh.payments.evm.TypedData;

/** Calls that carry a wallet's signature, so that any account can pay their gas. */
public record SignedCalls(PaymentsContract payments, SigningKey wallet) {
    private static final Duration VALIDITY = Duration.ofMinutes(10);
    private static final String FIELDS = "(bytes32 zone,address wallet,uint64 amount,uint256 nonce,uint256 deadline)";

    /** The salt is the wallet's total so far, so a retry cannot deposit twice while the first attempt is pending. */
    public Call deposit(long micros) {
        Word salt = TypedData.hash(
                payments.pot().payments().toWord(),
                Word.of(payments.account(wallet.address()).depositedMicros()));
        long deadline = deadline();
        Token.Authorization signed = payments.token()
                .authorize(
                        wallet,
                        payments.pot().payments(),
                        micros,
                        deadline,
                        TypedData.hash(payments.pot().zone(), salt));
        return payments.call(
                "depositWithAuthorization",
                wallet.address(),
                micros,
                deadline,
                salt,
                signed.v(),
                signed.r(),
                signed.s());
    }

    public Call requestWithdrawal(long micros) {
        return signed("requestWithdrawal", "Withdrawal", micros);
    }

    /** Zero turns automatic claims off. */
    public Call setAutoClaim(long thresholdMicros) {
        return signed("setAutoClaim", "AutoClaim", thresholdMicros);
    }

    private Call signed(String function, String type, long micros) {
        Pot pot = payments.pot();
        long deadline = deadline();
        Word nonce = payments.contract().view("nonces", wallet.address()).asWord();
        Word digest = new TypedData("StateMesh Payments", pot.chainId(), pot.payments())
                .digest(
                        type + FIELDS,
                        pot.zone(),
                        wallet.address().toWord(),
                        Word.of(micros),
                        nonce,
                        Word.of(deadline));
        return payments.call(function, wallet.address(), micros, deadline, Signatures.ofDigest(wallet, digest));
    }

    /** The last block of a chain that has just restarted can be old. */
    private long deadline() {
        return Math.max(payments.chain().block().timeSeconds(), Instant.now().getEpochSecond()) + VALIDITY.toSeconds();
    }
}
