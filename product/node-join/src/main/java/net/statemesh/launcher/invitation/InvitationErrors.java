// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.invitation;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** Every way in which an invitation cannot be written or read. */
public final class InvitationErrors {
    /** There is no invitation where it was looked for. */
    public static final ErrorCode NOT_FOUND = new ErrorCode("SM-INVITE-001", ErrorKind.USER);
    /** The invitation is damaged, or of a later version of StateMesh. */
    public static final ErrorCode MALFORMED = new ErrorCode("SM-INVITE-002", ErrorKind.USER);
    /** The zone has no control machines, so it takes no invited machines. */
    public static final ErrorCode NO_INVITATIONS = new ErrorCode("SM-INVITE-003", ErrorKind.USER);
    /** The API server does not publish the CA by which a machine would recognize the zone. */
    public static final ErrorCode NO_AUTHORITY = new ErrorCode("SM-INVITE-004", ErrorKind.USER);

    private InvitationErrors() {}
}
