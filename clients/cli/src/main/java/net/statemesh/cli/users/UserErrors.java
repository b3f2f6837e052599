// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.users;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** Errors of the commands for users. */
public final class UserErrors {
    /** The input of `statemesh login` is not a user's credentials. Pass the whole output of `statemesh users add` on standard input. */
    public static final ErrorCode CREDENTIALS = new ErrorCode("SM-USER-001", ErrorKind.USER);

    /** The credentials cannot be stored in the folder, because it holds other files or is not writable. Choose another one with `--data`. */
    public static final ErrorCode FOLDER = new ErrorCode("SM-USER-002", ErrorKind.USER);

    private UserErrors() {}
}
