// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.ByteBuffer;
import java.util.Set;
import net.statemesh.machine.Sha256;

/**
 * A name in a directory.
 *
 * @param inode 0 if the name does not exist
 * @param type the type bits of the inode's mode
 */
public record DirectoryEntry(Bytes name, long inode, int type) {
    public static final int MAX_NAME_BYTES = 255;

    /** The position of {@code ..}, which precedes all names. */
    public static final long START = 2;

    public static DirectoryEntry absent(Bytes name) {
        return new DirectoryEntry(name, 0, 0);
    }

    /**
     * Returns the position of a name in every listing: 62 bits of its SHA-256. A listing can therefore be resumed after
     * concurrent changes, and after a restart of the daemon, without any state.
     */
    public static long positionOf(Bytes name) {
        long hash = ByteBuffer.wrap(Sha256.of(name.array())).getLong();
        return (hash >>> 2) + START + 1;
    }

    /** One name that the kernel rejects would make its whole directory unreadable. */
    public static boolean isValid(Bytes name) {
        String text = new String(name.array(), ISO_8859_1);
        return !Set.of("", ".", "..").contains(text)
                && !text.contains("/")
                && !text.contains("\0")
                && text.length() <= MAX_NAME_BYTES;
    }

    public boolean exists() {
        return inode != 0;
    }
}
