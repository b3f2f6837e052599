// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.wall;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import net.statemesh.node.NodeErrors;
import net.statemesh.node.process.SystemCommand;
import net.statemesh.node.state.PrivateFiles;

/** The BPF file system that keeps programs and maps alive while no process holds them. */
public final class PinFolder {
    private PinFolder() {}

    static void mount(Path folder) throws IOException {
        if (!isMountPoint(PrivateFiles.directory(folder))) {
            SystemCommand.run(
                    NodeErrors.NETWORK, List.of("mount", "-t", "bpf", "-o", "mode=0700", "bpf", folder.toString()));
        }
    }

    /** Releases the programs, so the interfaces of all pods must be gone. */
    public static void unmount(Path folder) throws IOException {
        if (Files.isDirectory(folder) && isMountPoint(folder)) {
            SystemCommand.run(NodeErrors.NETWORK, List.of("umount", folder.toString()));
        }
    }

    private static boolean isMountPoint(Path folder) throws IOException {
        return !Files.getAttribute(folder, "unix:dev").equals(Files.getAttribute(folder.resolve(".."), "unix:dev"));
    }
}
