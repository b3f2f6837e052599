// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.config;

import java.io.IOException;
import java.util.List;
import javax.net.ssl.SSLHandshakeException;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;

/** The error codes of this module. */
public final class FilesErrors {
    public static final ErrorCode BUCKET = new ErrorCode("SM-FILES-001", ErrorKind.USER);
    public static final ErrorCode NO_FILE_SYSTEM = new ErrorCode("SM-FILES-002", ErrorKind.USER);
    public static final ErrorCode PASSPHRASE = new ErrorCode("SM-FILES-003", ErrorKind.USER);
    public static final ErrorCode FORMAT = new ErrorCode("SM-FILES-004", ErrorKind.USER);
    public static final ErrorCode NEEDS_REBUILD = new ErrorCode("SM-FILES-005", ErrorKind.USER);
    public static final ErrorCode DAMAGED_BACKUP = new ErrorCode("SM-FILES-006", ErrorKind.PLATFORM);
    public static final ErrorCode UNREACHABLE = new ErrorCode("SM-FILES-007", ErrorKind.PLATFORM);
    public static final ErrorCode MAINTENANCE = new ErrorCode("SM-FILES-008", ErrorKind.PLATFORM);
    public static final ErrorCode CONFIG = new ErrorCode("SM-FILES-009", ErrorKind.USER);
    public static final ErrorCode MOUNT = new ErrorCode("SM-FILES-010", ErrorKind.PLATFORM);
    public static final ErrorCode BUSY = new ErrorCode("SM-FILES-011", ErrorKind.USER);
    public static final ErrorCode SERVICE = new ErrorCode("SM-FILES-012", ErrorKind.PLATFORM);

    private FilesErrors() {}

    /** Wraps a failed request to the bucket, whose message names the cause. */
    public static StateMeshException bucket(IOException cause) {
        return new StateMeshException(
                BUCKET,
                "The bucket cannot be used: " + cause.getMessage() + ".",
                List.of(),
                List.of("correct the URL, the region or the keys, and repeat the command"),
                cause);
    }

    public static StateMeshException unreachable(String address, IOException cause) {
        return new StateMeshException(
                UNREACHABLE,
                cause instanceof SSLHandshakeException
                        ? "The TLS handshake with " + address
                                + " failed, so it may be the service of another file system."
                        : "The metadata service at " + address + " does not respond.",
                List.of(cause.toString()),
                List.of("check that the metadata service of this file system runs there"),
                cause);
    }

    public static StateMeshException config(String field, Object value, String accepted) {
        return new StateMeshException(
                CONFIG, field + " is '" + value + "', but must be " + accepted + ".", "correct " + field);
    }
}
