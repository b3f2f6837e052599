// SPDX-License-Identifier: Apache-2.0
package net.statemesh.images;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;

/**
 * Derives a file's modification time from its content. Web servers compute ETags from time and length, but reproducible
 * images cannot use the clock. This time is the same on every machine, and misses only one content change in 2^30.
 */
final class ContentDate {
    private static final int BUFFER_BYTES = 64 << 10;
    /**
     * Times range from 1970-01-02, because tar warns about earlier ones, to 2004, because tools warn about future ones.
     */
    private static final long FIRST_SECOND = 86_400;

    private static final long SPAN_MASK = (1L << 30) - 1;

    private ContentDate() {}

    /** Returns seconds since 1970. */
    static long of(Path file) throws IOException {
        CRC32C sum = new CRC32C(); // faster than the disk
        byte[] buffer = new byte[BUFFER_BYTES];
        try (InputStream in = Files.newInputStream(file)) {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                sum.update(buffer, 0, count);
            }
        }
        return FIRST_SECOND + (sum.getValue() & SPAN_MASK);
    }
}
