// SPDX-License-Identifier: Apache-2.0
package net.statemesh.postgres;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;

/** The error codes of this module. */
public final class PostgresErrors {
    public static final ErrorCode NOT_INSTALLED = new ErrorCode("SM-POSTGRES-001", ErrorKind.PLATFORM);
    public static final ErrorCode NOT_STARTED = new ErrorCode("SM-POSTGRES-002", ErrorKind.PLATFORM);
    public static final ErrorCode BAD_URL = new ErrorCode("SM-POSTGRES-003", ErrorKind.USER);
    public static final ErrorCode FAILED = new ErrorCode("SM-POSTGRES-004", ErrorKind.PLATFORM);
    public static final ErrorCode UNSUITABLE = new ErrorCode("SM-POSTGRES-005", ErrorKind.PLATFORM);

    private PostgresErrors() {}

    static StateMeshException failed(SQLException cause) {
        return new StateMeshException(
                FAILED,
                "The database is unavailable or refused a statement.",
                Stream.of(cause, cause.getCause())
                        .filter(Objects::nonNull)
                        .map(each -> String.valueOf(each.getMessage()))
                        .toList(),
                List.of("check the PostgreSQL server and its log"),
                cause);
    }
}
