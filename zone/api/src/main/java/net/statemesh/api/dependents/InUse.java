// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.dependents;

import net.statemesh.api.error.ErrorCode;
import net.statemesh.api.error.ErrorKind;

/**
 * The zone's refusal to delete a bucket, a file system, a database or a volume that is in use. A DELETE request with
 * {@code dryRun=All} gets the same refusal and changes nothing. The API client throws it with the code
 * {@link #REFUSED}, a sentence that names the users, and a next step.
 */
public final class InUse {
    /** A workload uses the store, or the bucket holds backups or a file system. */
    public static final ErrorCode REFUSED = new ErrorCode("SM-POLICY-001", ErrorKind.USER);

    private InUse() {}
}
