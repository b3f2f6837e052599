// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.model;

import java.util.List;

/**
 * The state of a file system.
 *
 * @param usedBytes the size of all files without holes, before compression
 * @param stagedBytes small writes that are durable in the metadata and not yet in a data object
 * @param mounts the client names of the current sessions
 * @param lastBackupMillis when the bucket last had all of the metadata; 0 until this process has checked
 * @param problem why maintenance fails; empty if it works
 */
public record Status(
        long usedBytes,
        long inodes,
        Quota quota,
        long stagedBytes,
        List<String> mounts,
        long lastBackupMillis,
        String problem) {}
