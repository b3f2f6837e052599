// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.join;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.StoragePlaces;
import net.statemesh.join.protocol.NodeAssignment;
import net.statemesh.launcher.folder.NodePaths;
import net.statemesh.machine.HttpCall;
import net.statemesh.machine.TcpProbe;

/** Waits until a node serves what it served before a restart, so that the next node does not take a second replica away. */
final class NodeRecovery {
    /** A restarted kubelet reports its pods as not ready a few seconds after its start. */
    private static final Duration STABLE = Duration.ofSeconds(15);

    /** A customer's pod that stays unready must not fail the upgrade. */
    private static final Duration POD_TIMEOUT = Duration.ofMinutes(3);

    private static final int KUBELET_PORT = 10_250;
    private static final int PROBE_MILLIS = 2_000;

    private final NodeAssignment grant;
    private final ClusterAccess access;
    private final Optional<Set<String>> unreadyBefore;

    NodeRecovery(NodeAssignment grant, ClusterAccess access) {
        this.grant = grant;
        this.access = access;
        this.unreadyBefore = unreadyPods();
    }

    /** Without heartbeats, one late probe gets the node declared dead, and further restarts would load the machine. */
    void awaitHeartbeats(NodeServices services, Steps steps) throws InterruptedException {
        steps.await(
                "heartbeats",
                () -> {
                    services.requireAlive();
                    boolean arrive = ifAvailable(() -> access.node(grant.name())
                                    .flatMap(node -> StatusConditions.of(node, ConditionTypes.ALIVE))
                                    .map(alive -> "True".equals(alive.getStatus()))
                                    .orElse(true))
                            .orElse(false);
                    return arrive ? Optional.empty() : Optional.of("they do not reach the zone yet");
                },
                NodeServices.logCommand("node-service"));
    }

    void await(NodeServices services, Steps steps) throws InterruptedException {
        steps.await(
                "services",
                () -> {
                    services.requireAlive();
                    return TcpProbe.accepts(grant.address(), KUBELET_PORT)
                            ? storageProblem()
                            : Optional.of("the kubelet has not started yet");
                },
                "statemesh host status");
        Instant start = Instant.now();
        steps.await("pods", () -> {
            services.requireAlive();
            Instant now = Instant.now();
            return now.isAfter(start.plus(steps.atMost(POD_TIMEOUT).minusSeconds(1)))
                            || (now.isAfter(start.plus(STABLE))
                                    && unreadyPods()
                                            .filter(unreadyBefore.orElse(Set.of())::containsAll)
                                            .isPresent())
                    ? Optional.empty()
                    : Optional.of("waiting until they are ready again");
        });
    }

    private Optional<String> storageProblem() {
        if (!Files.isDirectory(NodePaths.MACHINE.storage())) {
            return Optional.empty();
        }
        URI page = URI.create("http://" + StoragePlaces.at(grant.address(), StoragePlaces.STATUS_PORT) + "/readyz");
        try (HttpCall call = new HttpCall(page, PROBE_MILLIS, PROBE_MILLIS)) {
            return call.status() == HttpURLConnection.HTTP_OK
                    ? Optional.empty()
                    : Optional.of("the volume replicas are not in sync yet");
        } catch (IOException _) {
            return Optional.of("the storage service has not started yet");
        }
    }

    private Optional<Set<String>> unreadyPods() {
        return ifAvailable(() -> access.pods(grant.name()).stream()
                .filter(pod -> !StatusConditions.isReady(pod) && !StatusConditions.isFinished(pod))
                .map(pod -> pod.getMetadata().getUid())
                .collect(Collectors.toSet()));
    }

    /** Returns empty while no API server responds. */
    private static <T> Optional<T> ifAvailable(Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (StateMeshException _) {
            return Optional.empty();
        }
    }
}
