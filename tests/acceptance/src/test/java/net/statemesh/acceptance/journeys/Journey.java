// SPDX-License-Identifier: Apache-2.0
package net.statemesh.acceptance.journeys;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import net.statemesh.acceptance.Actor;
import net.statemesh.acceptance.Replicas;
import net.statemesh.acceptance.Shell;
import net.statemesh.load.SteadyRequests;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.awaitility.core.ThrowingRunnable;

/**
 * What a project's owner or a node's operator does with one capability. Each journey has its own user and project, so that journeys can
 * share a zone and run at the same time. The methods of one journey never run concurrently.
 */
abstract class Journey implements AutoCloseable {
    static final Path ROOT = Path.of(System.getProperty("statemesh.root"));

    /** This only ends a run that has failed. How fast the zone is belongs in the benchmarks. */
    private static final Duration LIMIT = Duration.ofMinutes(8);

    /** Most checks start a JVM, which takes the CPU from the zone. The pause between them grows by a second up to this limit. */
    private static final int MAX_POLL_SECONDS = 6;

    /** How long a replica waits for a connection that must be denied. */
    static final int DENIAL_SECONDS = 2;

    /** How long a connection that must succeed may take on a busy machine. */
    static final int RESPONSE_SECONDS = 60;

    private static final int REQUESTS_PER_SECOND = 10;

    final Customer customer;
    final Setup setup;

    /** A journey with last steps that take a node from the other journeys, or that wait for a settlement. */
    interface WithFinish {
        /** Runs alone, after the faults. */
        void finish() throws Exception;
    }

    Journey(Customer customer) {
        this.customer = customer;
        this.setup = customer.setup();
    }

    /** Uses the capability, and leaves data behind. It must not disturb other journeys. */
    abstract void perform() throws Exception;

    /** Checks that the data is complete and the capability works. It is called after {@link #perform} and after each fault. */
    abstract void verify() throws Exception;

    /** Is called just before a fault, for a journey that watches what happens during it. */
    void prepareFor(Fault fault) {}

    /** Stops what the journey runs outside the zone. */
    @Override
    public void close() {}

    final Actor owner() {
        return customer.actor();
    }

    /** Deploys a folder with one page, and returns the application's URL. */
    final String deployPage(String application, String page, String... options) {
        return deployPage(owner(), application, page, options);
    }

    final String deployPage(Actor actor, String application, String page, String... options) {
        Path folder = write(application + "/index.html", page).getParent();
        return actor.ok(words(List.of("deploy", application, "--path", folder.toString(), Shell.LONG_TIMEOUT), options))
                .strip();
    }

    final String imageOf(String application) {
        return owner().kubectl("get", "application", application, "-o", "jsonpath={.spec.containers[0].image}")
                .succeeded();
    }

    final void awaitPage(String url, String page) {
        eventually(() ->
                assertThat(owner().curl(url, "--fail-with-body").succeeded()).isEqualTo(page));
    }

    final SteadyRequests steadyRequests(String url) {
        return new SteadyRequests(URI.create(url), owner().authority(), REQUESTS_PER_SECOND);
    }

    /** Writes a file below the customer's home folder. */
    final Path write(String name, String content) {
        try {
            Path file = owner().home().resolve(name);
            Files.createDirectories(file.getParent());
            return Files.writeString(file, content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the application has this many ready replicas, and returns them. A busy node can fail a probe at any time. */
    static List<JsonNode> awaitReplicas(Actor actor, String application, int count) {
        return convergence().until(() -> Replicas.ready(actor, application), ready -> ready.size() >= count);
    }

    /** Runs a script with kubectl in a ready replica. */
    static Shell.Result exec(Actor actor, String application, String script) {
        return exec(actor, awaitReplicas(actor, application, 1).getFirst(), script);
    }

    static Shell.Result exec(Actor actor, JsonNode pod, String script) {
        return PodScript.run(actor, pod.at("/metadata/name").asText(), script);
    }

    static JsonNode json(Actor actor, String... arguments) {
        return actor.statemesh(words(List.of(arguments), "-o", "json")).json();
    }

    static String[] words(List<String> first, String... rest) {
        return Stream.concat(first.stream(), Stream.of(rest)).toArray(String[]::new);
    }

    /** Waits until the zone has converged to a state in which the assertion holds. */
    static void eventually(ThrowingRunnable assertion) {
        convergence().untilAsserted(assertion);
    }

    static void eventually(Duration pollInterval, ThrowingRunnable assertion) {
        convergence().pollInterval(pollInterval).untilAsserted(assertion);
    }

    private static ConditionFactory convergence() {
        return Awaitility.await()
                .atMost(LIMIT)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .pollInterval((polls, _) -> Duration.ofSeconds(Math.min(polls, MAX_POLL_SECONDS)));
    }
}
