// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments.contract;

import java.util.List;
import java.util.Optional;
import net.statemesh.contracts.Abi;
import net.statemesh.contracts.AbiValues;
import net.statemesh.evm.crypto.JavaSignatureRecovery;
import net.statemesh.evm.type.Address;
import net.statemesh.evm.type.Bytes;
import net.statemesh.evm.type.Word;
import net.statemesh.payments.evm.TypedData;
import net.statemesh.payments.evm.UnsignedCall;

/** What a wallet signs to deposit into a pot of the second version. The signature also fixes the pot and the wallet's limit. */
public record DepositAuthorization(Address wallet, long micros, long hourlyLimitMicros, long deadline, Word salt) {
    private static final String FUNCTION = "depositWithAuthorization";
    private static final int FIRST_RECOVERY_ID = 27;

    /** The salt tells a move from an ordinary deposit, whose signature must not be able to start a withdrawal. */
    public static DepositAuthorization ofMove(Address wallet, long micros, long hourlyLimitMicros, long deadline) {
        return new DepositAuthorization(
                wallet, micros, hourlyLimitMicros, deadline, TypedData.hash(Abi.hash("move"), Word.of(deadline)));
    }

    /** Returns the authorization in a call's input, unless the call is for another pot or the wallet has not signed it. */
    public static Optional<DepositAuthorization> signedIn(PaymentsContract payments, Bytes input) {
        return PoolContract.ARTIFACT
                .abi()
                .arguments(FUNCTION, input)
                .filter(arguments ->
                        arguments.get("zone").asWord().equals(payments.pot().zone()))
                .flatMap(arguments -> {
                    AbiValues signed = arguments.get("signed");
                    return Optional.of(new DepositAuthorization(
                                    arguments.get("wallet").asAddress(),
                                    arguments.get("amount").asLong(),
                                    arguments.get("hourlyLimit").asLong(),
                                    signed.get("deadline").asLong(),
                                    signed.get("salt").asWord()))
                            .filter(each -> each.isWellFormed() && each.isSigned(payments, signed));
                });
    }

    public boolean isMove() {
        return equals(ofMove(wallet, micros, hourlyLimitMicros, deadline));
    }

    public UnsignedCall call(PaymentsContract payments) {
        Pot pot = payments.pot();
        Word nonce = TypedData.hash(pot.payments().toWord(), pot.zone(), Word.of(hourlyLimitMicros), salt);
        return new UnsignedCall(
                payments.token().authorization(wallet, pot.payments(), micros, validAfter(), deadline, nonce),
                signed -> payments.call(
                        FUNCTION,
                        wallet,
                        micros,
                        hourlyLimitMicros,
                        List.of(deadline, salt, signed.v(), signed.r(), signed.s())));
    }

    private long validAfter() {
        return deadline - PoolContract.SIGNATURE_LIFE.toSeconds();
    }

    private boolean isWellFormed() {
        return micros > 0 && hourlyLimitMicros >= 0 && deadline > PoolContract.SIGNATURE_LIFE.toSeconds();
    }

    private boolean isSigned(PaymentsContract payments, AbiValues signed) {
        int parity = signed.get("v").asInt() - FIRST_RECOVERY_ID;
        return (parity == 0 || parity == 1)
                && new JavaSignatureRecovery()
                        .recover(
                                call(payments).message().digest(),
                                parity,
                                signed.get("r").asWord(),
                                signed.get("s").asWord())
                        .equals(Optional.of(wallet));
    }
}
