// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/**
 * Read access to the files that a compose file may reference. Paths are absolute and may be outside the project, so the
 * implementation decides what is visible. A failed lookup is an entry, not an exception.
 */
@FunctionalInterface
public interface FileTree {
    Entry at(Path path);

    sealed interface Entry {}

    record Missing() implements Entry {}

    /** A regular file that is too large to be read into memory. */
    record Large(long sizeBytes) implements Entry {}

    /**
     * A path that is forbidden, or neither a file nor a folder. {@code why} completes a sentence that begins with its
     * name.
     */
    record Unreadable(String why) implements Entry {}

    /** A regular file, or the target of a symbolic link. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record File(byte[] content, boolean executable) implements Entry {}

    /** A folder with its sorted entry names. {@code links} are the entries that are symbolic links. */
    record Folder(List<String> names, Set<String> links) implements Entry {}
}
