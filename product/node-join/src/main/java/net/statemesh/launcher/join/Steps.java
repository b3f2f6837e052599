// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cli.output.Ages;
import net.statemesh.cli.output.Console;
import net.statemesh.launcher.person.StepReporter;

/** Reports the steps of joining and leaving a zone. */
public final class Steps {
    private final Console console;
    private final StepReporter reporter;
    private final Duration patience;

    /** @param patience for each step */
    public Steps(Console console, Duration patience) {
        this.console = console;
        this.reporter = StepReporter.on(console);
        this.patience = patience;
    }

    void done(String step, String text) {
        reporter.done(step, text);
    }

    void doing(String step, String text) {
        reporter.doing(step, text);
    }

    /** The timeout of a step that is not worth more than {@code limit}. */
    Duration atMost(Duration limit) {
        return patience.compareTo(limit) < 0 ? patience : limit;
    }

    void note(String label, String text) {
        console.progress("    " + reporter.line(label, text));
    }

    void warn(String step, String text) {
        console.progress("  ! " + reporter.line(step, text));
    }

    /** Waits until there is no obstacle. After the timeout, it fails with {@code advice}. */
    void await(String step, Supplier<Optional<String>> obstacle, String... advice) throws InterruptedException {
        await(step, obstacle, "run the same command again to resume", List.of(advice));
    }

    /** {@code outcome} describes what a timeout leaves behind. */
    void await(String step, Supplier<Optional<String>> obstacle, String outcome, List<String> advice)
            throws InterruptedException {
        reporter.await(step, patience, obstacle::get).ifPresent(found -> {
            throw new StateMeshException(
                    JoinErrors.NOT_IN_TIME,
                    step + ", after " + Ages.of(patience) + ": " + found + ".",
                    List.of(outcome),
                    advice);
        });
    }

    void warnIfLasting(String step, Duration limit, String activity, Supplier<Optional<String>> warning)
            throws InterruptedException {
        reporter.await(step, atMost(limit), () -> warning.get().map(_ -> activity))
                .flatMap(_ -> warning.get())
                .ifPresent(text -> warn(step, text));
    }

    /** Returns whether the obstacle went away in time. */
    boolean endsWithin(String step, Duration limit, Supplier<Optional<String>> obstacle) throws InterruptedException {
        return reporter.await(step, atMost(limit), obstacle::get).isEmpty();
    }

    interface Step {
        void run() throws InterruptedException;
    }

    /** Runs a step of leaving. With {@code force}, a failure is only a warning. */
    void attempt(String name, boolean force, Step step) throws InterruptedException {
        try {
            step.run();
        } catch (StateMeshException e) {
            if (!force) {
                List<String> next = new ArrayList<>(e.next());
                next.add("to leave without this step: statemesh node leave --force");
                throw new StateMeshException(e.code(), e.sentence(), e.evidence(), next, e);
            }
            warn(name, "not done: " + e.sentence());
        }
    }
}
