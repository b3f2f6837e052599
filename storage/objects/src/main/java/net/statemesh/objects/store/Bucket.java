// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.store;

import net.statemesh.objects.rules.BucketRules;

/** An active bucket as it was when the request arrived. Transactions read the versioning state and the quotas again. */
public record Bucket(
        long id,
        String name,
        long createdMillis,
        boolean isDeclared,
        Versioning versioning,
        boolean hasObjectLock,
        boolean isPublic,
        BucketRules rules) {
    /**
     * Whether the declaration lets anyone read every object. A public access block treats that like a public policy.
     */
    public boolean letsAnyoneRead() {
        return isPublic && !rules.access().block().ignoresPolicy();
    }

    /** The names are stored. */
    public enum Versioning {
        UNVERSIONED,
        ENABLED,
        SUSPENDED
    }
}
