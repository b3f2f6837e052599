// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import org.jspecify.annotations.NullMarked;

/** The error codes of the CLI itself. */
@NullMarked // Its package is declared in clients/cli.
public final class CliErrors {
    /** A command or option is unknown, or an argument is missing or malformed. */
    public static final ErrorCode USAGE = new ErrorCode("SM-CLI-001", ErrorKind.USER);
    /** No zone is selected, or its folder has no kubeconfig. */
    public static final ErrorCode NO_ZONE = new ErrorCode("SM-CLI-002", ErrorKind.USER);
    /** A configuration file or kubeconfig is malformed. */
    public static final ErrorCode CONFIGURATION = new ErrorCode("SM-CLI-003", ErrorKind.USER);
    /** A manifest is malformed or has an unknown field. */
    public static final ErrorCode MANIFEST = new ErrorCode("SM-CLI-004", ErrorKind.USER);
    /** The command needs a confirmation or a terminal, and has no terminal. */
    public static final ErrorCode NEEDS_ANSWER = new ErrorCode("SM-CLI-005", ErrorKind.USER);
    /** A file on this machine cannot be read or written. */
    public static final ErrorCode LOCAL_FILE = new ErrorCode("SM-CLI-006", ErrorKind.USER);
    /** A bug in StateMesh itself. */
    public static final ErrorCode UNEXPECTED = new ErrorCode("SM-CLI-099", ErrorKind.PLATFORM);

    private CliErrors() {}
}
