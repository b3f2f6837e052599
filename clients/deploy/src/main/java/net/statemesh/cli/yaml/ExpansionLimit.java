// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.yaml;

import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.CliErrors;

/**
 * Bounds what aliases, variables and references make of a text. Without it, a small file could exhaust the memory of a
 * server. The count only grows, so an instance serves one input on one thread.
 */
public final class ExpansionLimit {
    /** The fixed cost of a value, in addition to its text. */
    public static final int CHARS_PER_VALUE = 16;

    private final long maxChars;
    private long usedChars;

    public ExpansionLimit(long maxChars) {
        this.maxChars = maxChars;
    }

    /**
     * Counts one value with this many characters, and throws past the limit. {@code source} names the file in that
     * error.
     */
    public void count(long chars, String source) {
        usedChars += CHARS_PER_VALUE + chars;
        if (usedChars > maxChars) {
            throw new StateMeshException(
                    CliErrors.MANIFEST,
                    "With its aliases, variables and references, '" + source + "' exceeds the limit of " + maxChars
                            + " characters.",
                    "split it, or repeat large values less often");
        }
    }
}
