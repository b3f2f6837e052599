// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.nio.file.Path;

/** What a layer holds at one path. Modes are the lower twelve bits of a Unix mode. */
sealed interface LayerEntry {
    int mode();

    record Directory(int mode) implements LayerEntry {}

    /** A local file. Packing fails if its size has changed since it was added. */
    record CopiedFile(Path source, long sizeBytes, int mode) implements LayerEntry {}

    /** A world-readable local file whose modification time is its {@link ContentDate}. */
    record Page(Path source, long sizeBytes) implements LayerEntry {
        @Override
        public int mode() {
            return 0644;
        }
    }

    /** {@code target} is resolved inside the image. */
    record SymbolicLink(String target) implements LayerEntry {
        @Override
        public int mode() {
            return 0777;
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record InlineFile(byte[] content, int mode) implements LayerEntry {}
}
