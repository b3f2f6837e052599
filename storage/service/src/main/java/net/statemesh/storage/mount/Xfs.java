// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import net.statemesh.block.store.Geometry;

/**
 * Creates, mounts and grows the XFS file system of a volume. XFS grows online, needs no fsck after a crash, and has no
 * lost+found to confuse databases.
 */
record Xfs(NodeMachine machine) {
    static final String TYPE = "xfs";

    private static final int MAGIC = 0x58465342;
    private static final int IN_PROGRESS_AT = 126;

    /** An empty root directory that any user may write to. */
    private static final String PROTOTYPE = "none\n0 0\nd--777 0 0\n$\n";

    /**
     * A newer mkfs would choose features that a node with the oldest kernel cannot mount (hetznercloud/csi-driver#648).
     * Ubuntu 22.04's lacks this file and Debian 12's cannot read it; neither needs it.
     */
    private static final Path FOR_OLDEST_KERNEL = Path.of("/usr/share/xfsprogs/mkfs/lts_5.15.conf");

    /**
     * Returns true only if the first block is zeros or marks an unfinished mkfs. Anything else may be customer data.
     */
    static boolean needsFormatting(byte[] beginning) {
        return Arrays.equals(beginning, new byte[beginning.length])
                || (ByteBuffer.wrap(beginning).getInt() == MAGIC && beginning[IN_PROGRESS_AT] != 0);
    }

    void make(String device, Path scratch) throws IOException, InterruptedException {
        Files.writeString(scratch, PROTOTYPE);
        String options = "options=" + FOR_OLDEST_KERNEL;
        if (machine.succeeds("mkfs.xfs", "-N", "-f", "-c", options, device)) {
            machine.run("mkfs.xfs", "-q", "-f", "-K", "-p", scratch, "-c", options, device);
        } else {
            machine.run("mkfs.xfs", "-q", "-f", "-K", "-p", scratch, device);
        }
    }

    /** Mounts with nouuid, because a clone has the UUID of its source. */
    void mount(String device, Path point) throws IOException, InterruptedException {
        machine.run("mount", "-t", TYPE, "-o", "nouuid,nodev,nosuid,discard", device, Files.createDirectories(point));
    }

    void grow(Path point, long sizeBytes) throws IOException, InterruptedException {
        machine.run("xfs_growfs", "-D", sizeBytes / Geometry.STANDARD.blockBytes(), point);
    }
}
