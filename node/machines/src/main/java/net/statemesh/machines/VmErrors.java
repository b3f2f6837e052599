// SPDX-License-Identifier: Apache-2.0
package net.statemesh.machines;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;

/** The error codes of virtual machines. */
public final class VmErrors {
    public static final ErrorCode INVALID = new ErrorCode("SM-VM-001", ErrorKind.USER);
    public static final ErrorCode IMAGE = new ErrorCode("SM-VM-002", ErrorKind.USER);
    public static final ErrorCode USER_DATA = new ErrorCode("SM-VM-003", ErrorKind.USER);
    public static final ErrorCode NOT_FOUND = new ErrorCode("SM-VM-004", ErrorKind.USER);
    public static final ErrorCode CONFLICT = new ErrorCode("SM-VM-005", ErrorKind.USER);
    public static final ErrorCode NOT_ENABLED = new ErrorCode("SM-VM-006", ErrorKind.NOT_AUTHORISED);
    public static final ErrorCode BUILD = new ErrorCode("SM-VM-007", ErrorKind.PLATFORM);
    public static final ErrorCode FAILED = new ErrorCode("SM-VM-008", ErrorKind.PLATFORM);
    public static final ErrorCode TIMEOUT = new ErrorCode("SM-VM-009", ErrorKind.TIMEOUT);

    private VmErrors() {}

    public static StateMeshException of(ErrorCode code, String sentence, String... next) {
        return new StateMeshException(code, sentence, next);
    }
}
