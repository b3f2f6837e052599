// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.volumes;

import static net.statemesh.cli.CommandEntry.leaf;

import net.statemesh.cli.CommandEntry;

/** The verbs of {@code volumes}. */
public final class VolumeCommands {
    private VolumeCommands() {}

    public static CommandEntry.Group group() {
        return CommandEntry.group(
                "volumes",
                "Manage persistent volumes, snapshots and backups.",
                leaf("list", "List the volumes of a project, including deleted ones.", ListVolumes::new),
                leaf("info", "Show a volume's health, replicas, snapshots and backups.", VolumeInfo::new),
                leaf("snapshot", "Take a snapshot of a volume.", TakeSnapshot::new),
                leaf(
                        "restore",
                        "Restore a deleted volume, or create a volume from a snapshot or a backup.",
                        RestoreVolume::new),
                leaf("resize", "Expand a volume, also while it is in use.", ResizeVolume::new),
                leaf("backup", "Back up a volume to an S3 bucket, now and every day.", BackUpVolume::new),
                leaf("delete", "Delete a volume. It can be restored for 7 days.", DeleteVolume::new));
    }
}
