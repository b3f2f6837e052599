// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.logs;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The options of a log request.
 *
 * @param follow whether to stream until the container exits
 * @param tailLines the number of last lines, or null for all
 * @param since the earliest time to include, or null for all
 * @param timestamps whether each line begins with its time
 * @param limitBytes the maximum output size, or null for no limit
 */
public record LogOptions(
        boolean follow,
        @Nullable Long tailLines,
        @Nullable Instant since,
        boolean timestamps,
        @Nullable Long limitBytes) {
    /** The whole log as it is now. */
    public static final LogOptions ALL = new LogOptions(false, null, null, false, null);
}
