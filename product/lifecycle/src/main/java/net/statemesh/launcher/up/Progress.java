// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.up;

import java.util.Locale;
import java.util.function.LongSupplier;
import net.statemesh.cli.output.Console;
import net.statemesh.launcher.person.StepReporter;

/** Reports the steps of {@code up}, each with its duration. */
public final class Progress {
    private static final long WORTH_SAYING_MILLIS = 100;

    private final Console console;
    private final LongSupplier nanoTime;
    private long stepStartNanos;

    public Progress(Console console, LongSupplier nanoTime) {
        this.console = console;
        this.nanoTime = nanoTime;
        this.stepStartNanos = nanoTime.getAsLong();
    }

    public void title(String text) {
        console.progress(text);
    }

    public void doing(String name, String text) {
        StepReporter.on(console).doing(name, text);
    }

    public void done(String name, String text) {
        long now = nanoTime.getAsLong();
        double tookMillis = (now - stepStartNanos) / 1e6;
        stepStartNanos = now;
        String time = tookMillis < WORTH_SAYING_MILLIS ? "" : String.format(Locale.ROOT, "%.1f s", tookMillis / 1000);
        StepReporter.on(console)
                .done(name, "%-68s %s".formatted(text, console.dim(time)).stripTrailing());
    }
}
