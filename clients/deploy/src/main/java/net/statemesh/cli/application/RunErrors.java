// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.application;

import net.statemesh.api.Reason;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** Why a run has no exit code of its own to end with. */
public class RunErrors {
    /** Its node died or ended it, its pod was taken away, or it ran out of memory. */
    public static final ErrorCode LOST = new ErrorCode("SM-RUN-001", ErrorKind.PLATFORM);
    /** Somebody cancelled or deleted it. */
    public static final ErrorCode CANCELLED = new ErrorCode("SM-RUN-002", ErrorKind.USER);
    /** It did not begin, or did not end, within its time limit. */
    public static final ErrorCode TIMEOUT = new ErrorCode("SM-RUN-003", ErrorKind.TIMEOUT);

    protected RunErrors() {}

    public static ErrorCode forReason(String reason) {
        return switch (reason) {
            case Reason.RUN_CANCELLED -> CANCELLED;
            case Reason.DEADLINE_EXCEEDED -> TIMEOUT;
            case Reason.RUN_LOST, Reason.NODE_DEAD, Reason.NODE_GONE, Reason.OUT_OF_MEMORY -> LOST;
            default -> RolloutErrors.forReason(reason);
        };
    }
}
