// SPDX-License-Identifier: Apache-2.0
package net.statemesh.tower;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** The error codes of the Tower Service. */
public final class TowerErrors {
    /** The configuration is invalid, or its status address cannot be bound. */
    public static final ErrorCode BAD_CONFIG = new ErrorCode("SM-TOWER-003", ErrorKind.USER);

    /** The tower's folder is in use, is not writable, or has a newer format. */
    public static final ErrorCode BAD_FOLDER = new ErrorCode("SM-TOWER-004", ErrorKind.PLATFORM);

    /** The operator's account cannot cover the minimum balance, the bond and gas. */
    public static final ErrorCode BALANCE_TOO_LOW = new ErrorCode("SM-TOWER-005", ErrorKind.USER);

    /** The operator's key has a tower for another node or zone. */
    public static final ErrorCode OTHER_TOWER = new ErrorCode("SM-TOWER-006", ErrorKind.USER);

    /** The operator has deregistered the tower. */
    public static final ErrorCode HAS_LEFT = new ErrorCode("SM-TOWER-007", ErrorKind.USER);

    private TowerErrors() {}
}
