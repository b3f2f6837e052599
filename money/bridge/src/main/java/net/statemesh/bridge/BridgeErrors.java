// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** The errors of the bridge. */
public final class BridgeErrors {
    /** The route is missing, or does not describe the contracts. */
    public static final ErrorCode BAD_ROUTE = new ErrorCode("SM-BRIDGE-001", ErrorKind.USER);

    /** A transfer was rejected before funds moved. */
    public static final ErrorCode REJECTED = new ErrorCode("SM-BRIDGE-002", ErrorKind.USER);

    /** A transfer was sent, but is not complete yet. */
    public static final ErrorCode WAITING = new ErrorCode("SM-BRIDGE-003", ErrorKind.TIMEOUT);

    /** An attester or a watcher cannot do its work. */
    public static final ErrorCode STOPPED = new ErrorCode("SM-BRIDGE-004", ErrorKind.PLATFORM);

    /** The supplies do not match, or a transfer was forged. */
    public static final ErrorCode MISMATCH = new ErrorCode("SM-BRIDGE-005", ErrorKind.PLATFORM);

    /** Too few attesters have approved a decision. */
    public static final ErrorCode NO_QUORUM = new ErrorCode("SM-BRIDGE-006", ErrorKind.USER);

    private BridgeErrors() {}
}
