// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.acceptance.Shell;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** The journeys of one setup, as JUnit tests. A journey that has failed takes no part in later stages. */
final class Journeys implements AutoCloseable {
    private final Setup setup;
    private final Map<Capability, Journey> all = new EnumMap<>(Capability.class);
    private final Set<Capability> failed = ConcurrentHashMap.newKeySet();

    Journeys(Setup setup, List<Capability> selected) {
        this.setup = setup;
        selected.forEach(capability -> all.put(capability, capability.journey(setup.customer(capability))));
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    /** Does the administrator's part, while the chain elects the nodes. */
    void prepare() throws Throwable {
        timed("the zone is prepared", () -> {
            try (ExecutorService background = Executors.newSingleThreadExecutor()) {
                Future<?> registered =
                        background.submit(() -> all.values().forEach(journey -> journey.customer.register()));
                if (all.containsKey(Capability.VMS)) {
                    setup.admin().ok("vms", "enable");
                }
                registered.get();
            }
            setup.awaitAllElected();
        });
    }

    /** JUnit finishes a test on the same thread before it takes the next one, so such tests run alone if they come first. */
    Stream<DynamicTest> perform() {
        Stream<DynamicTest> alone = remaining()
                .filter(Capability::isPerformedAlone)
                .map(capability -> perform(capability, ExecutionMode.SAME_THREAD));
        Stream<DynamicTest> together = remaining()
                .filter(capability -> !capability.isPerformedAlone())
                .map(capability -> perform(capability, ExecutionMode.CONCURRENT));
        return Stream.concat(alone, together);
    }

    Stream<DynamicTest> performOneAtATime() {
        return remaining().map(capability -> perform(capability, ExecutionMode.SAME_THREAD));
    }

    private DynamicTest perform(Capability capability, ExecutionMode mode) {
        return test(capability, "is performed", mode, journey -> {
            journey.perform();
            journey.verify();
        });
    }

    /** The failover journey watches these kills. The other journeys are verified after the next fault. */
    Stream<DynamicTest> killEachJvm() {
        return remaining()
                .filter(Capability.FAILOVER::equals)
                .map(capability -> test(
                        capability,
                        "is served while each JVM is killed",
                        ExecutionMode.SAME_THREAD,
                        journey -> ((FailoverJourney) journey).killEachJvm()));
    }

    Stream<DynamicTest> verifyAfter(Fault fault) throws Throwable {
        String name = fault.id().replace('-', ' ');
        remaining().forEach(capability -> all.get(capability).prepareFor(fault));
        timed("the " + name + " is injected", () -> fault.inject(setup));
        return verifyAfter(name);
    }

    Stream<DynamicTest> verifyAfter(String event) {
        String stage = "is verified after the " + event;
        return remaining().map(capability -> test(capability, stage, ExecutionMode.CONCURRENT, Journey::verify));
    }

    Stream<DynamicTest> finish(List<Capability> selected) {
        return remaining()
                .filter(selected::contains)
                .filter(capability -> all.get(capability) instanceof Journey.WithFinish)
                .map(capability -> test(
                        capability,
                        "is finished",
                        ExecutionMode.SAME_THREAD,
                        journey -> ((Journey.WithFinish) journey).finish()));
    }

    private Stream<Capability> remaining() {
        return all.keySet().stream().filter(capability -> !failed.contains(capability));
    }

    private DynamicTest test(Capability capability, String stage, ExecutionMode mode, ThrowingConsumer<Journey> step) {
        String name = capability.id() + " " + stage;
        return DynamicTest.dynamicTest(test -> test.displayName(name)
                .executionMode(mode)
                .executable(() -> {
                    try {
                        timed(name, () -> step.accept(all.get(capability)));
                    } catch (Exception | AssertionError e) {
                        failed.add(capability);
                        System.out.println(name + " FAILED: " + evidence(capability, e));
                        throw e;
                    }
                }));
    }

    /** Describes a failure with its place in the journey, the project's pods and warnings, and the logs of the responsible components. */
    private String evidence(Capability capability, Throwable failure) throws IOException {
        String places = Stream.of(failure.getStackTrace())
                .filter(frame -> frame.getClassName().endsWith("Journey"))
                .map(frame -> "\n    at " + frame)
                .collect(Collectors.joining());
        String project = all.get(capability).customer.name();
        String script = "kubectl get pods -o wide \"$@\"; kubectl get events --field-selector type=Warning \"$@\"";
        Shell.Result objects = setup.admin().run("sh", "-c", script, "sh", "-n", project, "--request-timeout=20s");
        return "%s%s%n--- the project %s%n%s%s"
                .formatted(failure, places, project, objects.out(), setup.logs(capability.components()));
    }

    /** Prints the progress of a long run. */
    static void timed(String step, Executable work) throws Throwable {
        Instant start = Instant.now();
        work.execute();
        System.out.printf(
                "%tT %s (%d s)%n",
                System.currentTimeMillis(),
                step,
                Duration.between(start, Instant.now()).toSeconds());
    }

    @Override
    public void close() {
        all.values().forEach(Journey::close);
    }
}
