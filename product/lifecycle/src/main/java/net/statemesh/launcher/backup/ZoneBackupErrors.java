// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** The errors of {@code zone backup} and {@code zone restore}. */
public final class ZoneBackupErrors {
    /** The passphrase is missing, too short, or was typed differently the second time. */
    public static final ErrorCode BAD_PASSPHRASE = new ErrorCode("SM-ARCHIVE-001", ErrorKind.USER);

    /** The backup file exists already, lies in the zone's folder, or its folder is missing. */
    public static final ErrorCode BAD_DESTINATION = new ErrorCode("SM-ARCHIVE-002", ErrorKind.USER);

    /** The zone's state could not be read, or the backup could not be written. */
    public static final ErrorCode NOT_WRITTEN = new ErrorCode("SM-ARCHIVE-003", ErrorKind.PLATFORM);

    /** The file is not a zone backup, is damaged, has a later format, or has another passphrase. */
    public static final ErrorCode UNREADABLE = new ErrorCode("SM-ARCHIVE-004", ErrorKind.USER);

    /** The folder to restore into holds a running zone, another zone, an API store, or unrelated files. */
    public static final ErrorCode BAD_TARGET = new ErrorCode("SM-ARCHIVE-005", ErrorKind.USER);

    /** The backup is intact, but its files could not be put in place. */
    public static final ErrorCode NOT_RESTORED = new ErrorCode("SM-ARCHIVE-006", ErrorKind.PLATFORM);

    /** The bucket cannot be reached, refuses a request, or has no such backup. */
    public static final ErrorCode BUCKET = new ErrorCode("SM-ARCHIVE-007", ErrorKind.USER);

    /** The zone has no backup schedule, or its scheduled backups fail. */
    public static final ErrorCode SCHEDULE = new ErrorCode("SM-ARCHIVE-008", ErrorKind.USER);

    private ZoneBackupErrors() {}
}
