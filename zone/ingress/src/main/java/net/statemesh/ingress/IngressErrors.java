// SPDX-License-Identifier: Apache-2.0
package net.statemesh.ingress;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/**
 * Errors that prevent a router from starting. For errors of single requests, see
 * {@link net.statemesh.ingress.proxy.Failure}.
 */
public final class IngressErrors {
    public static final ErrorCode BAD_CONFIG = new ErrorCode("SM-INGRESS-001", ErrorKind.USER);
    public static final ErrorCode PORT_TAKEN = new ErrorCode("SM-INGRESS-002", ErrorKind.USER);
    /** A listener could not be opened, and not because its port is taken. */
    public static final ErrorCode NO_LISTENER = new ErrorCode("SM-INGRESS-003", ErrorKind.PLATFORM);
    /** Unused: a failure to save routes is only logged. */
    public static final ErrorCode NO_STATE = new ErrorCode("SM-INGRESS-004", ErrorKind.PLATFORM);

    private IngressErrors() {}
}
