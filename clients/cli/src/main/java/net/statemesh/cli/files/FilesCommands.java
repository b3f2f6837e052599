// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.files;

import static net.statemesh.cli.CommandEntry.leaf;

import net.statemesh.cli.CommandEntry;

/** The verbs of {@code files}. The launcher adds {@code mount}, which needs the file system's own code. */
public final class FilesCommands {
    private FilesCommands() {}

    public static CommandEntry.Group group() {
        return CommandEntry.group(
                "files",
                "Manage file systems that replicas share, in the zone's storage or in your own bucket.",
                leaf("create", "Create a file system.", session -> new CreateFileSystem(session, false)),
                leaf("list", "List the file systems of a project.", ListFileSystems::new),
                leaf("info", "Show the state, usage and mounts of a file system.", FileSystemInfo::new),
                leaf("update", "Change the quota or the bucket keys of a file system.", UpdateFileSystem::new),
                leaf("fsck", "Check that the bucket has the data of every file.", CheckFileSystem::new),
                leaf("gc", "Delete the objects that no file uses any more.", CollectGarbage::new),
                leaf(
                        "rebuild",
                        "Recreate a file system from its bucket and passphrase.",
                        session -> new CreateFileSystem(session, true)),
                leaf("delete", "Delete a file system. Its data stays in the bucket.", DeleteFileSystem::new));
    }
}
