// SPDX-License-Identifier: Apache-2.0
package net.statemesh.join;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;

/** The errors of inviting, enrolling and revoking a machine. */
public final class EnrollmentErrors {
    /** The zone does not know the invitation, or has replaced it. */
    public static final ErrorCode UNKNOWN_INVITATION = new ErrorCode("SM-ENROLL-001", ErrorKind.NOT_AUTHORISED);
    /** The invitation expired before it was used. */
    public static final ErrorCode EXPIRED = new ErrorCode("SM-ENROLL-002", ErrorKind.NOT_AUTHORISED);
    /** The invitation or the grant is bound to another node key. */
    public static final ErrorCode OTHER_KEY = new ErrorCode("SM-ENROLL-003", ErrorKind.NOT_AUTHORISED);
    /** The node was revoked, has left, or its Node was deleted. */
    public static final ErrorCode REVOKED = new ErrorCode("SM-ENROLL-004", ErrorKind.NOT_AUTHORISED);
    /** A value in the request is not valid. */
    public static final ErrorCode INVALID = new ErrorCode("SM-ENROLL-005", ErrorKind.USER);
    /** Another machine has the name, or had it too recently. */
    public static final ErrorCode NAME_TAKEN = new ErrorCode("SM-ENROLL-006", ErrorKind.USER);
    /** The zone's address range has no space for another node. */
    public static final ErrorCode ZONE_FULL = new ErrorCode("SM-ENROLL-007", ErrorKind.USER);
    /** No enrollment service is reachable and working, or a stored entry is damaged. */
    public static final ErrorCode UNAVAILABLE = new ErrorCode("SM-ENROLL-008", ErrorKind.PLATFORM);
    /** The machine's clock differs too much from the zone's. */
    public static final ErrorCode WRONG_CLOCK = new ErrorCode("SM-ENROLL-009", ErrorKind.USER);
    /** A network of the machine overlaps the zone's address range. */
    public static final ErrorCode RANGES_OVERLAP = new ErrorCode("SM-ENROLL-010", ErrorKind.USER);
    /** The zone has neither invited nor enrolled a node of this name. */
    public static final ErrorCode UNKNOWN_NODE = new ErrorCode("SM-ENROLL-011", ErrorKind.USER);

    /** The sender has exceeded its rate limit. */
    public static final ErrorCode TOO_MANY_REQUESTS = new ErrorCode("SM-ENROLL-012", ErrorKind.USER);
    /** The machine's container runtime has known escapes, and the zone refuses such nodes. */
    public static final ErrorCode VULNERABLE_RUNTIME = new ErrorCode("SM-ENROLL-013", ErrorKind.USER);
    /** The zone does not accept machines without an invitation. */
    public static final ErrorCode CLOSED = new ErrorCode("SM-ENROLL-014", ErrorKind.USER);
    /** The zone's chain node sees no sufficient bond of this owner for the node key. */
    public static final ErrorCode NO_BOND = new ErrorCode("SM-ENROLL-015", ErrorKind.USER);
    /** The owner, the subnet or the zone has reached its limit on nodes or applications. */
    public static final ErrorCode LIMIT_REACHED = new ErrorCode("SM-ENROLL-016", ErrorKind.USER);

    private EnrollmentErrors() {}

    public static StateMeshException error(ErrorCode code, String sentence, String... next) {
        return new StateMeshException(code, sentence, next);
    }

    public static StateMeshException invalid(String field, Object value, String accepted) {
        return error(INVALID, field + " '" + value + "' is not accepted.", "use " + accepted);
    }
}
