// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.volume;

import net.statemesh.api.ApiGroup;
import net.statemesh.api.Hostnames;

/** The names of the backups that the zone makes by default: of Redis databases, and of the volumes of templates. */
public final class ZoneBackups {
    /**
     * With the value {@code true}, this label of an Application asks for backups of its volumes. The Buckets that hold
     * such backups have it too.
     */
    public static final String LABEL = ApiGroup.GROUP + "/volume-backups";

    /** The number of daily backups that an application's volume keeps. */
    public static final int KEPT = 7;

    private static final int MAX_BUCKET_NAME_LENGTH = 40;

    private ZoneBackups() {}

    /** Returns the name of the Bucket for an application's volume. That of a Redis database is its archive. */
    public static String bucket(String claim) {
        return "backup-"
                + Hostnames.shortened(claim, MAX_BUCKET_NAME_LENGTH - "backup-".length())
                        .replaceAll("[-.]+", "-");
    }
}
