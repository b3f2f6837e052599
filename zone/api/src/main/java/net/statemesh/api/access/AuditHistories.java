// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.access;

import net.statemesh.api.ApiGroup;

/**
 * The names of the History objects that hold audit trails. A trail is split into segments, each of which is one
 * History. Project members can read Histories, and cannot write them.
 */
public final class AuditHistories {
    /** The value of {@code spec.kind}. */
    public static final String KIND = "Audit";

    public static final String LABEL = ApiGroup.GROUP + "/audit";

    /** The size limit of a segment, because the master would merge the entries of a longer History. */
    public static final int MAX_ENTRIES = 100;

    /** The segment that the billing service writes. */
    public static final String BILLING = "billing";

    private AuditHistories() {}

    public static String name(String segment) {
        return "audit." + segment;
    }
}
