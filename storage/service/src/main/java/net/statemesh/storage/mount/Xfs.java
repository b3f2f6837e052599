// SPDX-License-Identifier: Apache-2.0
package net.statemesh.storage.mount;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import net.statemesh.block.store.Geometry;

/** The file system of volumes: it grows while mounted, needs no check after a crash, and has no lost+found for a database to stumble over. */
final class Xfs {
    static final String TYPE = "xfs";

    private static final int MAGIC = 0x58465342;
    private static final int IN_PROGRESS_AT = 126;

    /** An empty root that any user of a container may write to. */
    private static final String PROTOTYPE = "none\n0 0\nd--777 0 0\n$\n";

    private Xfs() {}

    /** Only what is empty, or says itself that mkfs did not end. Anything else that cannot be mounted is somebody's data. */
    static boolean isToBeMade(byte[] beginning) {
        return Arrays.equals(beginning, new byte[beginning.length])
                || (ByteBuffer.wrap(beginning).getInt() == MAGIC && beginning[IN_PROGRESS_AT] != 0);
    }

    static void make(String device, Path scratch) throws IOException, InterruptedException {
        Files.writeString(scratch, PROTOTYPE);
        Tools.run("mkfs.xfs", "-q", "-f", "-K", "-p", scratch, device);
    }

    /** A clone has the UUID of its source. */
    static void mount(String device, Path point) throws IOException, InterruptedException {
        Tools.run("mount", "-t", TYPE, "-o", "nouuid,nodev,nosuid,discard", device, Files.createDirectories(point));
    }

    static void grow(Path point, long sizeBytes) throws IOException, InterruptedException {
        Tools.run("xfs_growfs", "-D", sizeBytes / Geometry.STANDARD.blockBytes(), point);
    }
}
