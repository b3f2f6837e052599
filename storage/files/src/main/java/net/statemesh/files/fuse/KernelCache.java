// SPDX-License-Identifier: Apache-2.0
package net.statemesh.files.fuse;

import net.statemesh.files.model.Bytes;

/** Invalidates what the kernel has cached. Each method does nothing if the kernel does not know the inode. */
public interface KernelCache {
    /** Does not block. */
    void dropAttributes(long inode);

    /** Waits for the file's reads and writes in progress. */
    void dropPages(long inode);

    /** Waits for the directory's operations in progress. */
    void dropName(long parent, Bytes name);
}
