// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.compose;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/** The files that a compose file may name. */
@FunctionalInterface
public interface FileTree {
    Entry at(Path path);

    /** What is at a path. */
    sealed interface Entry {}

    /** There is nothing. */
    record Missing() implements Entry {}

    /** A regular file that is too large to be read into memory. */
    record Large(long sizeBytes) implements Entry {}

    /** Forbidden, or neither a file nor a folder; {@code why} completes a sentence that begins with its name. */
    record Unreadable(String why) implements Entry {}

    /** A file, or what a link leads to. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record File(byte[] content, boolean executable) implements Entry {}

    /** Sorted names; {@code links} are those of them that are symbolic links. */
    record Folder(List<String> names, Set<String> links) implements Entry {}
}
