// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.pod;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import net.statemesh.api.ConditionTypes;
import net.statemesh.api.Reason;
import net.statemesh.api.StatusConditions;
import net.statemesh.api.error.StateMeshException;
import net.statemesh.node.cri.ContainerRuntime;
import net.statemesh.node.cri.ContainerView;
import net.statemesh.node.cri.CriChannel;
import net.statemesh.node.cri.CriRuntime;
import net.statemesh.node.probe.HttpAsk;
import net.statemesh.node.probe.Prober;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Stops the pods of an upstream kubelet that has exited for a shutdown. The kubelet's own graceful shutdown would
 * signal them while routers and Services still send requests.
 */
public final class KubeletShutdown {
    private static final Logger LOG = LoggerFactory.getLogger(KubeletShutdown.class);
    private static final Duration DRAIN_TIME = Duration.ofSeconds(5);
    private static final Duration MAX_GRACE = Duration.ofSeconds(30);
    private static final PatchContext MERGE = PatchContext.of(PatchType.STRATEGIC_MERGE);

    private final KubernetesClient client;
    private final String node;

    public KubeletShutdown(KubernetesClient client, String node) {
        this.client = client;
        this.node = node;
    }

    /** Without an API server, the containers get only their stop signal. */
    public void run(Path containerdSocket) throws InterruptedException {
        List<Pod> pods = withdraw();
        LOG.info("event=pods-withdrawn count={}", pods.size());
        Thread.sleep(pods.isEmpty() ? Duration.ZERO : DRAIN_TIME);
        try (CriChannel channel = CriChannel.open(containerdSocket);
                HttpAsk http = new HttpAsk()) {
            ContainerRuntime runtime = new CriRuntime(channel);
            inParallel(pods, pod -> stop(pod, runtime, new Prober(runtime, http)));
        }
        PodShutdown.run(containerdSocket, Map.of(), MAX_GRACE); // Sidecars stop last.
        LOG.info("event=pods-stopped");
    }

    /** Marks the node and its unfinished pods as not ready, and returns those pods. The next kubelet undoes this. */
    private List<Pod> withdraw() {
        try {
            List<Pod> pods = client.pods().inAnyNamespace().withField("spec.nodeName", node).list().getItems().stream()
                    .filter(pod -> !StatusConditions.isFinished(pod))
                    .toList();
            Map<String, String> unready = condition(StatusConditions.READY, "False");
            inParallel(
                    pods,
                    pod -> patch(pod, Map.of("conditions", List.of(unready, condition("ContainersReady", "False")))));
            attempt(() -> client.nodes()
                    .withName(node)
                    .subresource("status")
                    .patch(MERGE, json(Map.of("status", Map.of("conditions", List.of(unready))))));
            return pods;
        } catch (KubernetesClientException e) {
            LOG.warn("event=pods-not-listed cause=\"{}\"", e.getMessage());
            return List.of();
        }
    }

    private void stop(Pod pod, ContainerRuntime runtime, Prober prober) {
        List<ContainerView> running = runtime.observe(pod.getMetadata().getUid()).containers().stream()
                .filter(ContainerView::running)
                .toList();
        inParallel(
                pod.getSpec().getContainers(),
                container -> running.stream()
                        .filter(each -> each.name().equals(container.getName()))
                        .forEach(each -> runtime.stopContainer(each.id(), preStop(pod, container, each.id(), prober))));
        if (!running.isEmpty() && !"Always".equals(pod.getSpec().getRestartPolicy())) {
            // A job that exits with 0 on SIGTERM must not count as complete.
            patch(
                    pod,
                    Map.of(
                            "phase",
                            "Failed",
                            "reason",
                            Reason.NODE_SHUTDOWN,
                            "conditions",
                            List.of(condition(ConditionTypes.DISRUPTION_TARGET, "True"))));
        }
    }

    /** Returns the grace period that is left after the hook. */
    private static Duration preStop(Pod pod, Container container, String containerId, Prober prober) {
        Duration grace = Collections.min(List.of(PodPlan.podGrace(pod), MAX_GRACE));
        if (container.getLifecycle() == null
                || container.getLifecycle().getPreStop() == null
                || pod.getStatus().getPodIP() == null) {
            return grace;
        }
        long startNanos = System.nanoTime();
        Prober.Answer result = Hooks.run(
                prober,
                container.getLifecycle().getPreStop(),
                container,
                containerId,
                pod.getStatus().getPodIP(),
                grace);
        if (!result.success()) {
            LOG.warn(
                    "event=pre-stop-failed pod={} container={}",
                    pod.getMetadata().getName(),
                    container.getName());
        }
        return Collections.max(List.of(grace.minusNanos(System.nanoTime() - startNanos), Hooks.LEAST_GRACE));
    }

    private void patch(Pod pod, Map<String, Object> status) {
        client.pods()
                .resource(pod)
                .subresource("status")
                .patch(
                        MERGE,
                        json(Map.of("metadata", Map.of("uid", pod.getMetadata().getUid()), "status", status)));
    }

    private String json(Object value) {
        return client.getKubernetesSerialization().asJson(value);
    }

    private static Map<String, String> condition(String type, String status) {
        return Map.of(
                "type",
                type,
                "status",
                status,
                "reason",
                Reason.NODE_SHUTDOWN,
                "message",
                "the node's operating system is shutting down",
                "lastTransitionTime",
                Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
    }

    private static <T> void inParallel(List<T> items, Consumer<T> step) {
        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            items.forEach(item -> threads.execute(() -> attempt(() -> step.accept(item))));
        }
    }

    private static void attempt(Runnable step) {
        try {
            step.run();
        } catch (KubernetesClientException | StateMeshException e) {
            LOG.warn("event=shutdown-step-failed cause=\"{}\"", e.getMessage());
        }
    }
}
