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

/** Tells the operator what became true, and what is waited for. */
public final class Steps {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final Console console;
    private final Duration patience;

    /** @param patience for each step */
    public Steps(Console console, Duration patience) {
        this.console = console;
        this.patience = patience;
    }

    void done(String step, String text) {
        console.done(line(step, text));
    }

    void doing(String step, String text) {
        console.progress("  … " + line(step, text));
    }

    /** The timeout of a step that is not worth more than {@code limit}. */
    Duration atMost(Duration limit) {
        return patience.compareTo(limit) < 0 ? patience : limit;
    }

    void warn(String step, String text) {
        console.progress("  ! " + line(step, text));
    }

    /** Asks until nothing is in the way, and says each new obstacle once; {@code advice} is for when the time is over. */
    void await(String step, Supplier<Optional<String>> obstacle, String... advice) throws InterruptedException {
        long startNanos = System.nanoTime();
        String said = "";
        for (Optional<String> found = obstacle.get(); found.isPresent(); found = obstacle.get()) {
            if (Duration.ofNanos(System.nanoTime() - startNanos).compareTo(patience) >= 0) {
                throw new StateMeshException(
                        JoinErrors.NOT_IN_TIME,
                        step + ", after " + Ages.of(patience) + ": " + found.get() + ".",
                        List.of("run the same command again to resume"),
                        List.of(advice));
            }
            if (!found.get().equals(said)) {
                said = found.get();
                doing(step, said);
            }
            Thread.sleep(PAUSE);
        }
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

    private static String line(String step, String text) {
        return "%-10s %s".formatted(step, text);
    }
}
