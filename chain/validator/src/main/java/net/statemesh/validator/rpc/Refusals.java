// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.rpc;

import net.statemesh.evm.transaction.InvalidTransactionException;

/** Turns an invalid transaction into an RPC error that begins with the phrase that wallets and libraries recognize. */
final class Refusals {
    private Refusals() {}

    static RpcException of(InvalidTransactionException e) {
        String known = switch (e.rejection()) {
            case NONCE_TOO_LOW -> "nonce too low";
            case NONCE_TOO_HIGH -> "nonce too high";
            case NONCE_OVERFLOW, NONCE_IS_MAX -> "nonce has max value";
            case INSUFFICIENT_FUNDS -> "insufficient funds for gas * price + value";
            case INTRINSIC_GAS_TOO_LOW -> "intrinsic gas too low";
            case MAX_FEE_BELOW_BASE_FEE -> "max fee per gas less than block base fee";
            case PRIORITY_FEE_ABOVE_MAX_FEE -> "max priority fee per gas higher than max fee per gas";
            case GAS_LIMIT_ABOVE_BLOCK, GAS_LIMIT_OVERFLOW -> "exceeds block gas limit";
            case SENDER_HAS_CODE -> "sender not an eoa";
            case INIT_CODE_TOO_LARGE -> "max initcode size exceeded";
            case INVALID_SIGNATURE -> "invalid sender";
            case WRONG_CHAIN -> "invalid chain id for signer";
            case UNSUPPORTED_TYPE,
                    BLOBS_NOT_SUPPORTED,
                    BLOB_CREATES_CONTRACT,
                    NO_BLOBS,
                    TOO_MANY_BLOBS,
                    BLOB_HASH_VERSION,
                    MAX_BLOB_FEE_TOO_LOW -> "transaction type not supported";
            case COST_OVERFLOW -> "the cost is above 2^256 - 1";
            case MALFORMED -> "rlp: malformed transaction";
        };
        return new RpcException(RpcException.REFUSED, known + ": " + e.getMessage());
    }
}
