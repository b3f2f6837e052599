// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** The error codes of the {@code files} commands. Lower numbers belong to the file system itself. */
public final class FileSystemErrors {
    /** There is no such file system. */
    public static final ErrorCode NOT_FOUND = new ErrorCode("SM-FILES-101", ErrorKind.USER);

    /** A name, size or credential is missing or invalid. */
    public static final ErrorCode INVALID = new ErrorCode("SM-FILES-102", ErrorKind.USER);

    /** The name is taken, or the file system is in use. */
    public static final ErrorCode CONFLICT = new ErrorCode("SM-FILES-103", ErrorKind.USER);

    /** The metadata service cannot start, for example because the bucket rejects its key. */
    public static final ErrorCode FAILED = new ErrorCode("SM-FILES-104", ErrorKind.USER);

    /** The change did not complete before the timeout, and continues in the background. */
    public static final ErrorCode TIMEOUT = new ErrorCode("SM-FILES-105", ErrorKind.TIMEOUT);

    /** The metadata service is not running, or could not complete a command. */
    public static final ErrorCode UNAVAILABLE = new ErrorCode("SM-FILES-106", ErrorKind.PLATFORM);

    private FileSystemErrors() {}
}
