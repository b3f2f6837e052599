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
import net.statemesh.launcher.person.StepReporter;

/**
 * Reports the steps of an operation on a control machine, and waits for them.
 *
 * @param waiting receives a line about a step that is in progress
 * @param finished receives a line about a step that is complete
 * @param timeout applies to each step
 */
public record ControlProgress(Consumer<String> waiting, Consumer<String> finished, Duration timeout) {
    private static final int NAME_WIDTH = 24;
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration PEER_POLL = Duration.ofSeconds(3);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(10);

    /** A step that can be repeated. */
    @FunctionalInterface
    public interface Attempt {
        void run() throws IOException;
    }

    public void doing(String step, String text) {
        reporter().doing(step, text);
    }

    public void done(String step, String text) {
        reporter().done(step, text);
    }

    /** @param service the service whose log explains a timeout */
    void await(String service, StepReporter.Condition<IOException> condition) throws IOException {
        try {
            reporter().await(service, timeout, condition).ifPresent(missing -> {
                throw new StateMeshException(
                        ClusterErrors.NOT_READY,
                        service + " is not ready after " + timeout.toSeconds() + " s.",
                        List.of(missing),
                        List.of("statemesh host logs " + service, "run the same command again to resume"));
            });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for " + service, e);
        }
    }

    /** Waits for a step of an upgrade that depends on other control machines. */
    void awaitOthers(String step, Duration limit, StepReporter.Condition<IOException> condition) throws IOException {
        try {
            new StepReporter(waiting, finished, NAME_WIDTH, PEER_POLL, Duration.ZERO)
                    .await(step, limit, condition)
                    .ifPresent(missing -> {
                        throw new StateMeshException(
                                ClusterErrors.NOT_READY,
                                "the upgrade has waited " + limit.toSeconds() + " s for another control machine.",
                                List.of(missing),
                                List.of("statemesh status", "run the same command again to resume"));
                    });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for another control machine", e);
        }
    }

    private StepReporter reporter() {
        return new StepReporter(waiting, finished, NAME_WIDTH, POLL, REPORT_INTERVAL);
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
