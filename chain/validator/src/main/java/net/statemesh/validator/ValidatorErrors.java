// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.client.ChainClientErrors;

/** The error codes for starting and repairing a chain node. */
public final class ValidatorErrors {
    /** The node's configuration is invalid. */
    public static final ErrorCode BAD_CONFIG = new ErrorCode("SM-CHAIN-001", ErrorKind.USER);
    /** The network file cannot be used. */
    public static final ErrorCode BAD_NETWORK = new ErrorCode("SM-CHAIN-002", ErrorKind.USER);
    /** The store holds another chain, is in use or is damaged, or a port is taken. */
    public static final ErrorCode BAD_STORE = new ErrorCode("SM-CHAIN-003", ErrorKind.PLATFORM);
    /** A validator's key cannot be used. */
    public static final ErrorCode BAD_KEY = ChainClientErrors.BAD_KEY;

    /** The node cannot roll back to that epoch. */
    public static final ErrorCode NO_WAY_BACK = new ErrorCode("SM-CHAIN-011", ErrorKind.USER);
    /** Another version of StateMesh has written the chain's store. */
    public static final ErrorCode OTHER_FORMAT = new ErrorCode("SM-CHAIN-012", ErrorKind.USER);

    /** A validator's slashing-protection record is damaged or in use. */
    public static final ErrorCode BAD_SIGNING_RECORD = new ErrorCode("SM-CHAIN-060", ErrorKind.USER);

    /** A recovery from a lost quorum was refused. */
    public static final ErrorCode BAD_RECOVERY = new ErrorCode("SM-CHAIN-061", ErrorKind.USER);

    /** A machine cannot connect to a network, or cannot catch up with it. */
    public static final ErrorCode CANNOT_JOIN = new ErrorCode("SM-CHAIN-062", ErrorKind.USER);

    private ValidatorErrors() {}
}
