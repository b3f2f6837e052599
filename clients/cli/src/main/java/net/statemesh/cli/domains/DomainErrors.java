// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.domains;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/** What can go wrong with a domain. */
public final class DomainErrors {
    /** The domain does not serve yet: a record is missing or wrong, or no authority has certified it. */
    public static final ErrorCode NOT_SERVING = new ErrorCode("SM-DOMAIN-001", ErrorKind.USER);

    private DomainErrors() {}
}
