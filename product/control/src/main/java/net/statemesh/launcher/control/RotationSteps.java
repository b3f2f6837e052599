// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.control;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.cluster.ClusterErrors;
import net.statemesh.cluster.kubernetes.KubernetesServers;
import net.statemesh.launcher.person.StepReporter;

/** Waits for the steps of a rotation, during which the API server restarts. */
record RotationSteps(ControlProgress progress) {
    void await(String step, StepReporter.Condition<IOException> condition, String... remedies) throws IOException {
        try {
            progress.await(step, () -> {
                try {
                    return condition.missing();
                } catch (KubernetesClientException e) {
                    return Optional.of(
                            e.getStatus() == null
                                    ? "the API server does not respond"
                                    : String.valueOf(e.getStatus().getMessage()));
                }
            });
        } catch (StateMeshException e) {
            if (!e.code().equals(ClusterErrors.NOT_READY)) {
                throw e;
            }
            throw new StateMeshException(
                    e.code(),
                    "the rotation still waits for " + step + " after "
                            + progress.timeout().toSeconds() + " s.",
                    e.evidence(),
                    Stream.concat(
                                    Stream.of(remedies),
                                    Stream.of("statemesh zone rotate status", "run the same command again to resume"))
                            .toList(),
                    e);
        }
    }

    void call(ControlProgress.Attempt attempt) throws IOException {
        await(KubernetesServers.API_SERVER, () -> {
            attempt.run();
            return Optional.empty();
        });
    }

    <T> T get(Supplier<T> request) throws IOException {
        List<T> result = new ArrayList<>();
        call(() -> result.add(request.get()));
        return result.getFirst();
    }

    RotationSteps atMost(Duration limit) {
        return limit.compareTo(progress.timeout()) < 0
                ? new RotationSteps(new ControlProgress(progress.waiting(), progress.finished(), limit))
                : this;
    }
}
