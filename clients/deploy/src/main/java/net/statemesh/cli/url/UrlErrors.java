// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.url;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** The error codes of the URL check. */
public final class UrlErrors {
    /** The replicas are ready, but requests to the URL do not reach them. */
    public static final ErrorCode NOT_ROUTED = new ErrorCode("SM-URL-001", ErrorKind.TIMEOUT);

    private UrlErrors() {}
}
