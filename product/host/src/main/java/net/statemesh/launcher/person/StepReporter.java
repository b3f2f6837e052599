// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.person;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import net.statemesh.cli.output.Console;

/**
 * Reports the steps of a long operation, and waits for them.
 *
 * @param reportInterval how often to repeat what a step waits for, or zero to report each change once
 */
public record StepReporter(
        Consumer<String> waiting, Consumer<String> finished, int nameWidth, Duration poll, Duration reportInterval) {
    private static final int NAME_WIDTH = 10;
    private static final Duration POLL = Duration.ofSeconds(1);

    /** Returns what is still missing, or empty when the step is complete. */
    public interface Condition<E extends Exception> {
        Optional<String> missing() throws E;
    }

    public static StepReporter on(Console console) {
        return new StepReporter(
                line -> console.progress("  … " + line), console::done, NAME_WIDTH, POLL, Duration.ZERO);
    }

    public void doing(String step, String text) {
        waiting.accept(line(step, text));
    }

    public void done(String step, String text) {
        finished.accept(line(step, text));
    }

    public String line(String step, String text) {
        return ("%-" + nameWidth + "s %s").formatted(step, text);
    }

    /** Returns what is still missing after the timeout, or empty as soon as the step is complete. */
    public <E extends Exception> Optional<String> await(String step, Duration timeout, Condition<E> condition)
            throws E, InterruptedException {
        long startNanos = System.nanoTime();
        Duration nextReport = reportInterval.dividedBy(2);
        String reported = "";
        while (true) {
            Optional<String> missing = condition.missing();
            Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
            if (missing.isEmpty() || elapsed.compareTo(timeout) >= 0) {
                return missing;
            }
            if (reportInterval.isZero() ? !missing.get().equals(reported) : elapsed.compareTo(nextReport) >= 0) {
                reported = missing.get();
                nextReport = elapsed.plus(reportInterval);
                doing(step, reported);
            }
            Thread.sleep(poll);
        }
    }
}
