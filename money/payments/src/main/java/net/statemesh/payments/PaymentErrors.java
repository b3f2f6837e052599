// SPDX-License-Identifier: Apache-2.0
package net.statemesh.payments;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;

/** The errors of wallets and settlement. */
public final class PaymentErrors {
    /** A contract rejects a call. */
    public static final ErrorCode REVERTED = new ErrorCode("SM-PAY-001", ErrorKind.USER);

    /** The node serves another chain, or the contract does not exist there. */
    public static final ErrorCode WRONG_CHAIN = new ErrorCode("SM-PAY-002", ErrorKind.USER);

    /** A document or an argument is invalid. */
    public static final ErrorCode INVALID = new ErrorCode("SM-PAY-003", ErrorKind.USER);

    /** The ledger's totals cannot be settled. */
    public static final ErrorCode NOT_SETTLING = new ErrorCode("SM-PAY-004", ErrorKind.PLATFORM);

    /** The zone does not pay the gas for this request. */
    public static final ErrorCode NOT_RELAYED = new ErrorCode("SM-PAY-005", ErrorKind.USER);

    /** The leaves of a root are not available. */
    public static final ErrorCode NO_LEAVES = new ErrorCode("SM-PAY-006", ErrorKind.USER);

    /** An account has too few tokens, or cannot pay for gas. */
    public static final ErrorCode INSUFFICIENT = new ErrorCode("SM-PAY-007", ErrorKind.USER);

    /** The contract's address does not prove code that protects the money. */
    public static final ErrorCode UNSAFE_CONTRACT = new ErrorCode("SM-PAY-008", ErrorKind.USER);

    private PaymentErrors() {}

    public static StateMeshException error(ErrorCode code, String sentence, String... next) {
        return new StateMeshException(code, sentence, next);
    }
}
