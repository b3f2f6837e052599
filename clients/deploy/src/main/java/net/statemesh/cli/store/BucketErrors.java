// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** The error codes of buckets. */
public final class BucketErrors {
    public static final ErrorCode INVALID = new ErrorCode("SM-BUCKET-001", ErrorKind.USER);
    public static final ErrorCode NOT_FOUND = new ErrorCode("SM-BUCKET-002", ErrorKind.USER);
    public static final ErrorCode CONFLICT = new ErrorCode("SM-BUCKET-003", ErrorKind.USER);
    public static final ErrorCode IN_USE = new ErrorCode("SM-BUCKET-004", ErrorKind.USER);
    public static final ErrorCode FAILED = new ErrorCode("SM-BUCKET-005", ErrorKind.PLATFORM);
    public static final ErrorCode TIMEOUT = new ErrorCode("SM-BUCKET-006", ErrorKind.TIMEOUT);

    private BucketErrors() {}
}
