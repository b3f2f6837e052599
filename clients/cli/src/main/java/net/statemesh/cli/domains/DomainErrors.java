// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.domains;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** Error codes of the domain commands. */
public final class DomainErrors {
    /** The domain is not serving yet: a DNS record is missing or wrong, or its certificate has not been issued. */
    public static final ErrorCode NOT_SERVING = new ErrorCode("SM-DOMAIN-001", ErrorKind.USER);

    private DomainErrors() {}
}
