// SPDX-License-Identifier: Apache-2.0
package net.statemesh.directory;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.machine.DnsNames;

/** The error codes of regions. */
public final class RegionErrors {
    /** The region or zone is not known. */
    public static final ErrorCode UNKNOWN = new ErrorCode("SM-REGION-001", ErrorKind.USER);
    /** The range is in use or differs from the registered one, or none is left. */
    public static final ErrorCode RANGE = new ErrorCode("SM-REGION-002", ErrorKind.USER);
    /** The name belongs to another zone, region or owner. */
    public static final ErrorCode NAME_TAKEN = new ErrorCode("SM-REGION-003", ErrorKind.USER);
    /** Too few zones of the region can run the application. */
    public static final ErrorCode NO_FIT = new ErrorCode("SM-REGION-004", ErrorKind.USER);
    /** An argument or a file is not valid. */
    public static final ErrorCode INVALID = new ErrorCode("SM-REGION-005", ErrorKind.USER);
    /** Some zones did not respond, so a listing is incomplete. */
    public static final ErrorCode INCOMPLETE = new ErrorCode("SM-REGION-006", ErrorKind.PLATFORM);

    private RegionErrors() {}

    public static StateMeshException error(ErrorCode code, String sentence, String... next) {
        return new StateMeshException(code, sentence, next);
    }

    /** Returns {@code name} if it is a DNS label, or throws {@link #INVALID}. */
    public static String requireName(String field, String name) {
        if (!DnsNames.isLabel(name)) {
            throw error(
                    INVALID,
                    field + " '" + name + "' is not accepted.",
                    "use up to 63 lower-case letters, digits and hyphens");
        }
        return name;
    }
}
