// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.vdf;

import java.io.PrintStream;
import java.util.Locale;

/** Shows progress on standard error: a redrawn line on a terminal, and otherwise one line for every 10 %. */
final class ProgressLine {
    private static final int BAR_WIDTH = 30;
    private static final double TENTH = 0.1;

    private final PrintStream err;
    private final boolean terminal;
    private final boolean quiet;
    private double nextPlain;

    ProgressLine(PrintStream err, boolean terminal, boolean quiet) {
        this.err = err;
        this.terminal = terminal;
        this.quiet = quiet;
    }

    void show(String what, double fraction, String rest) {
        if (quiet) {
            return;
        }
        String percent = String.format(Locale.ROOT, "%3.0f %%", 100 * fraction);
        if (terminal) {
            int filled = (int) (BAR_WIDTH * fraction);
            String bar = "█".repeat(filled) + "░".repeat(BAR_WIDTH - filled);
            err.print("\r  " + what + " " + bar + " " + percent + "  " + rest + "\u001B[K");
            err.flush();
        } else if (fraction >= nextPlain) {
            err.println((what + " " + percent + "  " + rest).stripTrailing());
            nextPlain = TENTH * Math.floor(fraction / TENTH) + TENTH;
        }
    }

    /** Clears the line for the output that follows. */
    void end() {
        if (terminal && !quiet) {
            err.print("\r\u001B[K");
            err.flush();
        }
        nextPlain = 0;
    }
}
