// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.error;

/** The category of an error, which determines a command's exit code. */
public enum ErrorKind {
    /** The user must correct the request. */
    USER(1),
    /** The platform failed and needs an operator. */
    PLATFORM(2),
    /** The operation timed out, but may still complete. */
    TIMEOUT(3),
    /** The caller lacks permission. */
    NOT_AUTHORISED(4);

    private final int exitCode;

    ErrorKind(int exitCode) {
        this.exitCode = exitCode;
    }

    public int exitCode() {
        return exitCode;
    }
}
