// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deleted;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** The error codes of deleted stores. */
public final class DeletedStoreErrors {
    public static final ErrorCode NOT_FOUND = new ErrorCode("SM-DELETED-001", ErrorKind.USER);
    public static final ErrorCode AMBIGUOUS = new ErrorCode("SM-DELETED-002", ErrorKind.USER);
    public static final ErrorCode NOT_RESTORED = new ErrorCode("SM-DELETED-003", ErrorKind.USER);
    public static final ErrorCode TIMEOUT = new ErrorCode("SM-DELETED-004", ErrorKind.TIMEOUT);

    private DeletedStoreErrors() {}
}
