// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.up;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.launcher.folder.ZoneFolder;
import net.statemesh.launcher.supervisor.ComponentRecord;
import net.statemesh.launcher.supervisor.ComponentSpec;

/** Waits until something is true, and gives up early, with the cause, when a process that it needs keeps ending. */
final class Readiness {
    private static final Duration LIMIT = Duration.ofMinutes(10);
    /** After so long a person wants to know what for. */
    private static final Duration SILENCE = Duration.ofMinutes(1);

    private static final long POLL_NANOS = 50_000_000;
    private static final int HOPELESS_RESTARTS = 3;
    private static final int EVIDENCE_LINES = 8;
    private static final int READ_LINES = 400;
    private static final Pattern STACK_FRAME = Pattern.compile("\\s+(at |\\.\\.\\. \\d+ more|Suppressed: ).*");

    private final ZoneFolder folder;
    private final List<ComponentSpec> components;
    private final Clock clock;
    private final Instant started;
    private final Consumer<String> slow;

    /**
     * @param components as the supervisor is to run them
     * @param slow told what is missing, for each minute of a wait
     */
    Readiness(ZoneFolder folder, List<ComponentSpec> components, Clock clock, Consumer<String> slow) {
        this.slow = slow;
        this.folder = folder;
        this.components = components;
        this.clock = clock;
        this.started = clock.instant();
    }

    /**
     * Waits.
     *
     * @param component whose end makes waiting useless
     * @param missing says what is missing; empty when it is ready
     */
    void await(String component, Supplier<Optional<String>> missing) throws IOException {
        Instant deadline = clock.instant().plus(LIMIT);
        Instant nextWord = clock.instant().plus(SILENCE);
        Optional<String> still = outdated(component).or(missing);
        while (still.isPresent()) {
            refuseIfHopeless(component);
            if (clock.instant().isAfter(deadline)) {
                throw notInTime(component, still.get());
            }
            if (clock.instant().isAfter(nextWord)) {
                slow.accept(component + ": " + still.get());
                nextWord = clock.instant().plus(SILENCE);
            }
            LockSupport.parkNanos(POLL_NANOS);
            still = outdated(component).or(missing);
        }
    }

    /** A process from before an upgrade answers until the supervisor replaces it, and then nobody does for seconds. */
    Optional<String> outdated(String component) throws IOException {
        Optional<ComponentRecord> record = ComponentRecord.read(folder, component);
        return components.stream()
                .filter(spec -> spec.name().equals(component))
                .filter(spec -> !Files.exists(folder.powerOff(component)))
                .filter(spec -> record.filter(running -> running.version().equals(spec.version()))
                        .isEmpty())
                .map(_ -> "the supervisor has not started it yet")
                .findFirst();
    }

    private void refuseIfHopeless(String component) throws IOException {
        for (ComponentSpec spec : components) {
            if (spec.name().equals(component) && spec.sharedProcess() != null) {
                refuseIfHopeless(spec.sharedProcess());
            }
        }
        Optional<ComponentRecord> record = ComponentRecord.stored(folder, component);
        if (record.isPresent()
                && record.get().restarts() >= HOPELESS_RESTARTS
                // An exit from before this start says nothing about the next attempt.
                && record.get()
                        .exit()
                        .filter(exit -> !Instant.parse(exit.at()).isBefore(started))
                        .isPresent()
                && !record.get().isAlive()) {
            throw new StateMeshException(
                    LauncherErrors.COMPONENT_FAILS,
                    component + " keeps exiting: "
                            + record.get()
                                    .exit()
                                    .map(ComponentRecord.Exit::reason)
                                    .orElse("it exited")
                            + ".",
                    lastWords(component),
                    List.of("statemesh logs " + component, "statemesh doctor"));
        }
    }

    private StateMeshException notInTime(String component, String missing) throws IOException {
        List<String> evidence = new ArrayList<>(List.of(missing));
        evidence.addAll(lastWords(component));
        return new StateMeshException(
                LauncherErrors.NOT_READY_IN_TIME,
                component + " was not ready after " + LIMIT.toMinutes() + " minutes.",
                evidence,
                List.of("statemesh logs " + component, "statemesh doctor"));
    }

    /** The end of a log without the frames of stack traces: those are for `logs`. */
    private List<String> lastWords(String component) throws IOException {
        List<String> lines = LogTail.of(folder.log(component), READ_LINES).stream()
                .filter(line -> !STACK_FRAME.matcher(line).matches())
                .toList();
        return lines.subList(Math.max(0, lines.size() - EVIDENCE_LINES), lines.size());
    }
}
