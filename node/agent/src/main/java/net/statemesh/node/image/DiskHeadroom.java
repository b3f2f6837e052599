// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.image;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** What a disk can still take before the kubelet evicts pods. The amounts are negative beyond that point. */
public record DiskHeadroom(long bytes, long inodes) {
    /** Absorbs what containerd writes between a measurement and the cancellation of a pull. */
    private static final DiskHeadroom MARGIN = new DiskHeadroom(512L << 20, 20_000);

    /** A pull that only confirms a cached image must succeed on a nearly full disk. */
    private static final DiskHeadroom NEGLIGIBLE = new DiskHeadroom(16L << 20, 500);

    /** Measures the disk of the images. It is called ten times a second for each pull. */
    @FunctionalInterface
    public interface Source {
        DiskHeadroom measure() throws IOException;
    }

    /** Measures the free bytes of a disk without a reserve, and ignores its inodes. */
    public static DiskHeadroom of(Path folder) throws IOException {
        return new DiskHeadroom(Files.getFileStore(folder).getUsableSpace(), Long.MAX_VALUE);
    }

    DiskHeadroom max(DiskHeadroom other) {
        return new DiskHeadroom(Math.max(bytes, other.bytes), Math.max(inodes, other.inodes));
    }

    /** Describes the amount that is both scarce and falling, if there is one. */
    Optional<String> shortageSince(DiskHeadroom earlier) {
        if (bytes < MARGIN.bytes && earlier.bytes - bytes > NEGLIGIBLE.bytes) {
            return Optional.of("less than " + (MARGIN.bytes >> 20) + " MiB");
        }
        if (inodes < MARGIN.inodes && earlier.inodes - inodes > NEGLIGIBLE.inodes) {
            return Optional.of("fewer than " + MARGIN.inodes + " inodes");
        }
        return Optional.empty();
    }
}
