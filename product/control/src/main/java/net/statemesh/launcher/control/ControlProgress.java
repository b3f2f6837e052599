// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.launcher.LauncherErrors;

/**
 * Reports the steps of an operation on a control machine, and waits for them.
 *
 * @param waiting receives a line about a step that is in progress
 * @param finished receives a line about a step that is complete
 * @param timeout applies to each step
 */
public record ControlProgress(Consumer<String> waiting, Consumer<String> finished, Duration timeout) {
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);

    /** Returns what is still missing, or empty when the step is complete. */
    @FunctionalInterface
    interface Condition {
        Optional<String> missing() throws IOException;
    }

    /** A step that can be repeated. */
    @FunctionalInterface
    public interface Attempt {
        void run() throws IOException;
    }

    public void doing(String step, String text) {
        waiting.accept("%-24s %s".formatted(step, text));
    }

    public void done(String step, String text) {
        finished.accept("%-24s %s".formatted(step, text));
    }

    /** @param service the service whose log explains a timeout */
    void await(String service, Condition condition) throws IOException {
        long startNanos = System.nanoTime();
        Duration nextReport = REPORT_INTERVAL.dividedBy(2);
        for (Optional<String> missing = condition.missing(); missing.isPresent(); missing = condition.missing()) {
            Duration elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
            if (elapsed.compareTo(timeout) >= 0) {
                throw new StateMeshException(
                        ClusterErrors.NOT_READY,
                        service + " is not ready after " + timeout.toSeconds() + " s.",
                        List.of(missing.get()),
                        List.of("statemesh host logs " + service, "run the same command again to resume"));
            }
            if (elapsed.compareTo(nextReport) >= 0) {
                doing(service, missing.get());
                nextReport = elapsed.plus(REPORT_INTERVAL);
            }
            try {
                Thread.sleep(POLL);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while waiting for " + service, e);
            }
        }
    }

    /** Repeats a step while etcd or the API server fails temporarily, as they do during a start or a change of membership. */
    public void retry(String service, Attempt attempt) throws IOException {
        await(service, () -> {
            try {
                attempt.run();
                return Optional.empty();
            } catch (KubernetesClientException e) {
                if (e.getCode() / 100 == 4 && e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                    throw new StateMeshException(
                            LauncherErrors.INSTALL_REFUSED,
                            "the API server rejected a request.",
                            List.of(String.valueOf(e.getMessage())),
                            List.of("run the same command again to resume"),
                            e);
                }
                return Optional.of(String.valueOf(e.getMessage()));
            } catch (StateMeshException e) {
                if (!e.code().equals(ClusterErrors.ETCD_FAILED)) {
                    throw e;
                }
                return Optional.of(e.sentence() + " " + String.join(" ", e.evidence()));
            }
        });
    }
}
