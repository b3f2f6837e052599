// SPDX-License-Identifier: Apache-2.0
package net.statemesh.client;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** The error codes of chain clients. */
public final class ChainClientErrors {
    /** The key of a validator, an operator or a node cannot be used. */
    public static final ErrorCode BAD_KEY = new ErrorCode("SM-CHAIN-004", ErrorKind.USER);

    /** No chain node is known, or it is unavailable or syncing. */
    public static final ErrorCode NO_CHAIN = new ErrorCode("SM-CHAIN-005", ErrorKind.PLATFORM);

    /** The chain has refused a request. */
    public static final ErrorCode REFUSED = new ErrorCode("SM-CHAIN-006", ErrorKind.USER);

    /** An address, amount, hash or block number is malformed. */
    public static final ErrorCode BAD_VALUE = new ErrorCode("SM-CHAIN-007", ErrorKind.USER);

    /** A transaction was not included in time. */
    public static final ErrorCode NOT_IN_TIME = new ErrorCode("SM-CHAIN-009", ErrorKind.TIMEOUT);

    /** The chain's genesis has no Time Towers. */
    public static final ErrorCode NO_TOWERS = new ErrorCode("SM-TOWER-001", ErrorKind.USER);

    /** The chain still runs version 1 of the system contracts. */
    public static final ErrorCode NOT_UPGRADED = new ErrorCode("SM-CHAIN-080", ErrorKind.USER);

    /** The registry does not let this node build a tower in its zone. */
    public static final ErrorCode NOT_ADMITTED = new ErrorCode("SM-TOWER-008", ErrorKind.USER);

    private ChainClientErrors() {}
}
