// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.access;

import java.util.List;
import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;
import net.statemesh.api.error.StateMeshException;

/** Errors of signing in, of logins and of project membership. */
public final class LoginErrors {
    /** The request has no valid login. Sign in again. */
    public static final ErrorCode NOT_SIGNED_IN = new ErrorCode("SM-LOGIN-001", ErrorKind.NOT_AUTHORISED);

    /** The signature, token, link or provider response was not accepted. Start the sign-in again. */
    public static final ErrorCode REFUSED = new ErrorCode("SM-LOGIN-002", ErrorKind.NOT_AUTHORISED);

    /** The zone does not offer this way to sign in, or self-service projects. Ask the zone administrator. */
    public static final ErrorCode DISABLED = new ErrorCode("SM-LOGIN-003", ErrorKind.NOT_AUTHORISED);

    /** The user is authentic, but is blocked or has no project. Ask a project's owner or the zone administrator. */
    public static final ErrorCode NOT_ADMITTED = new ErrorCode("SM-LOGIN-004", ErrorKind.NOT_AUTHORISED);

    /** The OIDC provider is unreachable or misconfigured. The master's log has the cause. */
    public static final ErrorCode PROVIDER = new ErrorCode("SM-LOGIN-005", ErrorKind.PLATFORM);

    /** A sign-in setting is invalid. Correct it with `statemesh users settings`. */
    public static final ErrorCode SETTING = new ErrorCode("SM-LOGIN-006", ErrorKind.USER);

    /** A limit on users, projects or members is reached. Remove one, or ask the zone administrator. */
    public static final ErrorCode LIMIT = new ErrorCode("SM-LOGIN-007", ErrorKind.USER);

    /** The login was not approved in time. Run `statemesh login URL` again. */
    public static final ErrorCode NOT_APPROVED = new ErrorCode("SM-LOGIN-008", ErrorKind.TIMEOUT);

    private LoginErrors() {}

    public static StateMeshException error(ErrorCode code, String sentence, String... next) {
        return new StateMeshException(code, sentence, List.of(), List.of(next));
    }
}
