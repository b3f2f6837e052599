// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import net.statemesh.api.ApiGroup;

/**
 * The annotations with which an update of an Application asks for what the zone otherwise refuses. One counts only in
 * the update that gives it a new value, so it cannot be left switched on.
 */
public final class Consent {
    /** A path may lose a password, a client certificate or an address list. */
    public static final String REMOVE_GUARDS = ApiGroup.GROUP + "/remove-guards";

    /** A new volume or file system may take the place of a mounted one. */
    public static final String REPLACE_VOLUMES = ApiGroup.GROUP + "/replace-volumes";

    private Consent() {}
}
