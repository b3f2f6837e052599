// SPDX-License-Identifier: Apache-2.0
package net.statemesh.databases.engine;

import java.nio.file.Path;

/** The size and the free space of a database's volume. */
public record Capacity(long totalBytes, long freeBytes) {
    public static Capacity of(Path folder) {
        return new Capacity(folder.toFile().getTotalSpace(), folder.toFile().getUsableSpace());
    }

    /** A volume with less free space than this is nearly full. */
    public long marginBytes() {
        return Math.clamp(totalBytes / 20, 64L << 20, 1L << 30);
    }
}
