// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** The error codes of the {@code volumes} commands. */
public final class VolumeErrors {
    /** There is no such volume or snapshot. */
    public static final ErrorCode UNKNOWN = new ErrorCode("SM-VOLUME-001", ErrorKind.USER);
    /** An application or a pod still uses the volume, or its name is taken. */
    public static final ErrorCode IN_USE = new ErrorCode("SM-VOLUME-002", ErrorKind.USER);
    /** The zone or the bucket refused: too little capacity, wrong credentials, or a class of another storage driver. */
    public static final ErrorCode REFUSED = new ErrorCode("SM-VOLUME-003", ErrorKind.USER);
    /** The operation did not complete before the timeout, and continues in the background. */
    public static final ErrorCode TIMEOUT = new ErrorCode("SM-VOLUME-004", ErrorKind.TIMEOUT);
    /** The volume was restored in part, because objects of the backup are missing or corrupt. */
    public static final ErrorCode INCOMPLETE = new ErrorCode("SM-VOLUME-005", ErrorKind.PLATFORM);

    private VolumeErrors() {}
}
