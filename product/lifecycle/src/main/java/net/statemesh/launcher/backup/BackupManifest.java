// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Objects;

/**
 * The first entry of a zone backup.
 *
 * @param createdAt an ISO 8601 instant
 * @param authority the zone's CA certificate in PEM, which identifies the zone
 * @param volumeKeys the ids of the volumes whose keys the backup holds
 * @param images whether it holds the content of the zone's registry
 * @param ledger whether it holds the billing ledger; this is taken from the archive's files, so it is right for older backups
 */
public record BackupManifest(
        int format,
        String zone,
        String createdAt,
        String authority,
        List<String> volumeKeys,
        boolean images,
        boolean chain,

        @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
        boolean ledger) {
    /** The format for local zones. */
    static final int FORMAT = 1;

    /** The format for control machines, which have an etcd snapshot instead of the embedded API store. */
    static final int CONTROL_FORMAT = 2;

    public BackupManifest {
        Objects.requireNonNull(zone, "zone");
        Objects.requireNonNull(createdAt, "createdAt");
        Objects.requireNonNull(authority, "authority");
        volumeKeys = List.copyOf(volumeKeys);
    }

    /** A backup without the blocks and balances of a chain. */
    public BackupManifest(
            int format, String zone, String createdAt, String authority, List<String> volumeKeys, boolean images) {
        this(format, zone, createdAt, authority, volumeKeys, images, false);
    }

    public BackupManifest(
            int format,
            String zone,
            String createdAt,
            String authority,
            List<String> volumeKeys,
            boolean images,
            boolean chain) {
        this(format, zone, createdAt, authority, volumeKeys, images, chain, false);
    }

    BackupManifest withLedger(boolean ledger) {
        return new BackupManifest(format, zone, createdAt, authority, volumeKeys, images, chain, ledger);
    }

    public boolean ofControlMachine() {
        return format == CONTROL_FORMAT;
    }
}
