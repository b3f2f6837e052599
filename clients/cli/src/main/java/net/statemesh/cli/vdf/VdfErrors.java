// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vdf;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** The error codes of the {@code vdf} commands. */
final class VdfErrors {
    /** Seed, bits, squarings or key are out of range. */
    static final ErrorCode STATEMENT = new ErrorCode("SM-VDF-001", ErrorKind.USER);
    /** The proof does not prove the statement. */
    static final ErrorCode INVALID_PROOF = new ErrorCode("SM-VDF-002", ErrorKind.USER);
    /** The checkpoint is damaged or belongs to another statement. */
    static final ErrorCode CHECKPOINT = new ErrorCode("SM-VDF-003", ErrorKind.USER);
    /** A file cannot be read or written. */
    static final ErrorCode FILE = new ErrorCode("SM-VDF-004", ErrorKind.USER);
    /** The requested backend is not available on this machine. */
    static final ErrorCode BACKEND = new ErrorCode("SM-VDF-005", ErrorKind.USER);
    /** The new proof does not verify: the memory or CPU is faulty, or the checkpoint was forged. */
    static final ErrorCode SELF_CHECK = new ErrorCode("SM-VDF-006", ErrorKind.PLATFORM);
    /** The computation was stopped on request, and a checkpoint was saved. */
    static final ErrorCode INTERRUPTED = new ErrorCode("SM-VDF-007", ErrorKind.TIMEOUT);

    private VdfErrors() {}
}
