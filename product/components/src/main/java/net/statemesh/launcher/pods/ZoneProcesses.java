// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.pods;

import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apps.DaemonSet;
import io.fabric8.kubernetes.api.model.apps.DaemonSetStatus;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.MixedOperation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.statemesh.api.ImagePulls;
import net.statemesh.api.KubeletCache;
import net.statemesh.api.SystemNames;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.api.volume.VolumeNames;
import net.statemesh.launcher.LauncherErrors;
import net.statemesh.zone.install.Roles;
import net.statemesh.zone.install.ZonePods;
import org.jspecify.annotations.Nullable;

/** Waits for the processes of a zone that run as pods, and says what keeps them. */
public final class ZoneProcesses {
    private static final long LOOK_MILLIS = 500;
    private static final int MAX_CAUSES = 6;
    /** Waiting does not help. */
    private static final Set<String> HOPELESS =
            Set.of("ImagePullBackOff", "InvalidImageName", "CreateContainerConfigError", "CrashLoopBackOff");

    private final KubernetesClient client;
    private final Consumer<String> progress;

    /** @param progress told of each change */
    public ZoneProcesses(KubernetesClient client, Consumer<String> progress) {
        this.client = client;
        this.progress = progress;
    }

    /**
     * Of one part: wanted replicas, and those of them that run the present version and are ready.
     *
     * @param settled whether the cluster has taken notice of the present version, and nothing of an older one is left
     */
    record Part(String name, int wanted, int ready, boolean settled) {
        boolean stands() {
            return settled && ready >= wanted;
        }

        @Override
        public String toString() {
            return name + " " + ready + " of " + wanted;
        }
    }

    /** {@link LauncherErrors#PODS_NOT_READY} with the causes when they do not stand in time, or never will. */
    public void await(Duration patience) {
        long end = System.nanoTime() + patience.toNanos();
        List<Part> said = List.of();
        while (true) {
            Deployment masters = found(client.apps().deployments(), Roles.MASTER);
            List<Part> parts = new ArrayList<>(
                    List.of(part(masters), part(found(client.apps().daemonSets(), Roles.INGRESS))));
            DaemonSet storage = client.apps()
                    .daemonSets()
                    .inNamespace(SystemNames.NAMESPACE)
                    .withName(VolumeNames.SERVICES)
                    .get();
            if (storage != null) {
                parts.addAll(List.of(part(storage), part(found(client.apps().deployments(), VolumeNames.CONTROLLER))));
            }
            if (!parts.equals(said)) {
                progress.accept("  ready: "
                        + String.join(", ", parts.stream().map(Part::toString).toList()));
                said = parts;
            }
            if (parts.stream().allMatch(Part::stands)) {
                return;
            }
            // what an earlier version could not do is over
            String image = image(masters.getSpec().getTemplate().getSpec());
            List<Pod> hopeless = pods().filter(pod -> image(pod.getSpec()).equals(image) && isHopeless(pod))
                    .toList();
            if (!hopeless.isEmpty()) {
                throw notReady(hopeless);
            }
            if (System.nanoTime() > end) {
                throw notReady(pods().filter(pod -> !isReady(pod)).toList());
            }
            pause();
        }
    }

    private static <T> T found(MixedOperation<T, ?, ?> objects, String name) {
        return Objects.requireNonNull(
                objects.inNamespace(SystemNames.NAMESPACE).withName(name).get(), name);
    }

    private static Part part(Deployment deployment) {
        DeploymentStatus status = deployment.getStatus();
        boolean seen = Objects.equals(
                status.getObservedGeneration(), deployment.getMetadata().getGeneration());
        return new Part(
                deployment.getMetadata().getName(),
                deployment.getSpec().getReplicas(),
                Math.min(number(status.getUpdatedReplicas()), number(status.getReadyReplicas())),
                seen && number(status.getReplicas()) == number(status.getUpdatedReplicas()));
    }

    private static Part part(DaemonSet set) {
        DaemonSetStatus status = set.getStatus();
        return new Part(
                set.getMetadata().getName(),
                number(status.getDesiredNumberScheduled()),
                Math.min(number(status.getUpdatedNumberScheduled()), number(status.getNumberReady())),
                Objects.equals(status.getObservedGeneration(), set.getMetadata().getGeneration()));
    }

    private static int number(@Nullable Integer value) {
        return Objects.requireNonNullElse(value, 0);
    }

    private static String image(PodSpec pod) {
        return pod.getContainers().getFirst().getImage();
    }

    /** Returns whether the pod cannot start until somebody changes something. The kubelet retries after an interrupted pull or a late Secret. */
    static boolean isHopeless(Pod pod) {
        return waiting(pod)
                .anyMatch(state -> HOPELESS.contains(state.getReason())
                        && !ImagePulls.isInterruption(state.getMessage())
                        && !KubeletCache.isCauseOf(state.getMessage()));
    }

    private Stream<Pod> pods() {
        return client
                .pods()
                .inNamespace(SystemNames.NAMESPACE)
                .withLabelIn(ZonePods.PART, Roles.MASTER, Roles.INGRESS, VolumeNames.SERVICES, VolumeNames.CONTROLLER)
                .list()
                .getItems()
                .stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null);
    }

    private static Stream<ContainerStateWaiting> waiting(Pod pod) {
        return pod.getStatus().getContainerStatuses().stream()
                .map(container -> container.getState().getWaiting())
                .filter(Objects::nonNull);
    }

    private static boolean isReady(Pod pod) {
        return pod.getStatus().getConditions().stream()
                .anyMatch(condition -> condition.getType().equals("Ready")
                        && condition.getStatus().equals("True"));
    }

    private StateMeshException notReady(List<Pod> pods) {
        String kubectl = "kubectl -n " + SystemNames.NAMESPACE;
        String inspect = pods.stream()
                .filter(pod -> pod.getStatus().getContainerStatuses().stream()
                        .anyMatch(container -> number(container.getRestartCount()) > 0))
                .findFirst()
                .map(pod -> kubectl + " logs --previous " + pod.getMetadata().getName())
                .orElse(kubectl + " get pods");
        return new StateMeshException(
                LauncherErrors.PODS_NOT_READY,
                "the masters and routers of the zone are not ready.",
                pods.stream().flatMap(this::causes).distinct().limit(MAX_CAUSES).toList(),
                List.of(inspect, "run the same command again to resume"));
    }

    /** What the pod says itself, and what the cluster has said of it last: the reason of a pull that fails is there alone. */
    private Stream<String> causes(Pod pod) {
        String name = pod.getMetadata().getName();
        Stream<String> states = waiting(pod)
                .map(state -> state.getReason()
                        + Optional.ofNullable(state.getMessage())
                                .map(": "::concat)
                                .orElse(""));
        Stream<String> warnings = client
                .v1()
                .events()
                .inNamespace(SystemNames.NAMESPACE)
                .withField("involvedObject.name", name)
                .list()
                .getItems()
                .stream()
                .filter(event -> "Warning".equals(event.getType()))
                .map(Event::getMessage);
        return Stream.concat(warnings, states).map(cause -> name + ": " + cause.strip());
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while masters and routers start", e);
        }
    }
}
