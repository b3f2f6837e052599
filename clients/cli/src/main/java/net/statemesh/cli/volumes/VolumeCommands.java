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
                "Storage that outlives replicas and nodes.",
                leaf("list", "List the volumes of a project, deleted ones too.", ListVolumes::new),
                leaf("info", "Show copies, snapshots and backups.", VolumeInfo::new),
                leaf("snapshot", "Keep a volume's content of this moment.", TakeSnapshot::new),
                leaf(
                        "restore",
                        "Bring a deleted volume back, or make a new one of a snapshot or a backup.",
                        RestoreVolume::new),
                leaf("resize", "Make a volume larger while it is in use.", ResizeVolume::new),
                leaf("backup", "Back a volume up to an S3 bucket, now and every day.", BackUpVolume::new),
                leaf("delete", "Delete a volume; it can be brought back for a week.", DeleteVolume::new));
    }
}
