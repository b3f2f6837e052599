// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.usage;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import net.statemesh.node.cri.ContainerView;
import net.statemesh.node.pod.PodWorkers;

/** Exports pod and container counts under the kubelet's metric names. */
public final class AgentFigures implements MeterBinder {
    private final PodWorkers pods;

    public AgentFigures(PodWorkers pods) {
        this.pods = pods;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("kubelet.desired.pods", pods, all -> all.all().size())
                .description("Pods bound to this node")
                .register(registry);
        Gauge.builder("kubelet.running.pods", pods, AgentFigures::runningPods)
                .description("Pods with a running container")
                .register(registry);
        Gauge.builder("kubelet.running.containers", pods, AgentFigures::runningContainers)
                .tag("container_state", "running")
                .description("Running containers")
                .register(registry);
    }

    private static long runningPods(PodWorkers pods) {
        return pods.all().stream()
                .filter(pod -> running(pods, pod.getMetadata().getUid()) > 0)
                .count();
    }

    private static long runningContainers(PodWorkers pods) {
        return pods.all().stream()
                .mapToLong(pod -> running(pods, pod.getMetadata().getUid()))
                .sum();
    }

    private static long running(PodWorkers pods, String uid) {
        return pods.view(uid).containers().stream()
                .filter(ContainerView::running)
                .count();
    }
}
