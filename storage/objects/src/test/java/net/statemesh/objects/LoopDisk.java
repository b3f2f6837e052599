// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import net.statemesh.machine.SystemProgram;

/** An XFS file system, as on a volume, on a loop device over a sparse file. It needs root. */
final class LoopDisk implements AutoCloseable {
    final Path root;
    private final Path image;

    LoopDisk(Path folder, int mebibytes) throws IOException {
        image = folder.resolve("disk.img");
        root = Files.createDirectory(folder.resolve("disk"));
        run("truncate", "--size", mebibytes + "M", image);
        run("mkfs.xfs", "-q", image);
        mount();
    }

    /** Takes a new device each time, because a mount namespace that was created meanwhile can keep the previous mount alive. */
    private void mount() throws IOException {
        String device = run("losetup", "--find", "--show", image).strip();
        try {
            run("mount", "-o", "nouuid", device, root);
        } finally {
            run("losetup", "--detach", device);
        }
    }

    /** Stops the file system at once. It writes neither its log nor dirty pages, and all further I/O fails. */
    void cutPower() throws IOException {
        run("xfs_io", "-x", "-c", "shutdown", root);
    }

    /** Drops the page cache and replays the log. */
    void restorePower() throws IOException {
        run("umount", root);
        mount();
    }

    /** Allocates this much, or all that is free, to a file. */
    Path fill(long bytes) throws IOException {
        Path filler = Files.createFile(root.resolve("filler"));
        long size = 0;
        for (long step = 1 << 28; step >= 4096; step /= 2) {
            try {
                for (; size + step <= bytes; size += step) {
                    run("fallocate", "--offset", size, "--length", step, filler);
                }
            } catch (IOException e) {
                // A smaller step may still fit.
            }
        }
        return filler;
    }

    void growTo(int mebibytes) throws IOException {
        run("truncate", "--size", mebibytes + "M", image);
        run(
                "losetup",
                "--set-capacity",
                run("findmnt", "--noheadings", "--output", "SOURCE", root).strip());
        run("xfs_growfs", root);
    }

    private static String run(Object... words) throws IOException {
        try {
            SystemProgram.Result result = SystemProgram.of(
                            Stream.of(words).map(Object::toString).toList())
                    .run();
            if (!result.succeeded()) {
                throw new IOException(Arrays.toString(words) + " failed: " + result.output());
            }
            return result.output();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException(e);
        }
    }

    @Override
    public void close() throws IOException {
        run("umount", root);
    }
}
