// SPDX-License-Identifier: Apache-2.0
package net.statemesh.evm.interpreter;

/** The reason why the interpreter left a frame. */
enum Exit {
    /** STOP, RETURN or SELFDESTRUCT. From {@link Calls#begin}, it means that the caller continues at once. */
    DONE,
    REVERTED,
    HALTED,
    /** The callee's frame is ready. This frame resumes when it finishes. */
    CALLED,
    /** The next basic block is translated. */
    TRANSLATED
}
