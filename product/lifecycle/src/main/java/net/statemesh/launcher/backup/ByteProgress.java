// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.backup;

import java.util.function.Consumer;

/** Reports a line for every 256 MiB of a long transfer. */
final class ByteProgress {
    private static final long STEP_BYTES = 256L << 20;

    private final String verb;
    private final Consumer<String> lines;
    private long totalBytes;

    ByteProgress(String verb, Consumer<String> lines) {
        this.verb = verb;
        this.lines = lines;
    }

    void add(long bytes) {
        long stepsBefore = totalBytes / STEP_BYTES;
        totalBytes += bytes;
        if (totalBytes / STEP_BYTES > stepsBefore) {
            lines.accept((totalBytes >> 20) + " MiB " + verb);
        }
    }
}
