// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.declaration;

import com.fasterxml.jackson.annotation.JsonProperty;

/** What an access key may do, unless the bucket's policy differs. Each permission includes the ones before it. */
public enum Permission {
    /** Reads objects, listings and the bucket's configuration. */
    @JsonProperty("read")
    READ,
    /** Also writes and deletes objects, and places retention periods and legal holds. */
    @JsonProperty("write")
    WRITE,
    /** Also changes the bucket's configuration, releases legal holds and bypasses governance retention. */
    @JsonProperty("admin")
    ADMIN;

    public boolean includes(Permission other) {
        return compareTo(other) >= 0;
    }
}
