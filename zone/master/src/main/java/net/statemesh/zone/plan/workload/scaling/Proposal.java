// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.workload.scaling;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.autoscaling.v2.ContainerResourceMetricSource;
import io.fabric8.kubernetes.api.model.autoscaling.v2.ContainerResourceMetricStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricSpec;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricStatusBuilder;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricTarget;
import io.fabric8.kubernetes.api.model.autoscaling.v2.MetricValueStatus;
import io.fabric8.kubernetes.api.model.autoscaling.v2.ResourceMetricStatus;
import io.fabric8.kubernetes.api.model.metrics.v1beta1.PodMetrics;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;
import net.statemesh.api.Sidecars;
import net.statemesh.api.StatusConditions;
import net.statemesh.zone.plan.workload.Counts;
import net.statemesh.zone.plan.workload.Metadata;
import net.statemesh.zone.plan.workload.Pods;
import org.jspecify.annotations.Nullable;

/**
 * The replica count that one metric proposes.
 *
 * @param metric the metric's display name
 */
record Proposal(int replicas, String metric, MetricStatus status) {
    /** A deviation from the target within this fraction changes nothing. */
    private static final double TOLERANCE = 0.1;

    private static final double PERCENT = 100;

    /** The metric cannot be computed; the message says why. */
    static final class UnknownException extends Exception {
        private static final long serialVersionUID = 1;

        UnknownException(String message) {
            super(message);
        }
    }

    /** A metric's source. An empty container name means all containers. */
    private record Source(String resource, String container, MetricTarget target) {
        boolean isUtilization() {
            return target.getAverageUtilization() != null;
        }

        boolean covers(String name) {
            return container.isEmpty() || container.equals(name);
        }

        long amount(@Nullable Quantity quantity) {
            return isCpu() ? Quantities.cpuMillis(quantity) : Quantities.bytes(quantity);
        }

        boolean isCpu() {
            return resource.equals("cpu");
        }
    }

    /**
     * Computes a proposal conservatively. Pods without metrics count as idle when scaling up, and as fully used when
     * scaling down. Starting pods, whose CPU usage is not load, count as idle when scaling up and are otherwise
     * ignored.
     */
    static Proposal of(MetricSpec spec, int current, List<Pod> pods, Map<String, PodMetrics> usage)
            throws UnknownException {
        Source source = source(spec);
        long used = 0;
        double aimed = 0;
        double aimedOfSilent = 0;
        double aimedOfStarting = 0;
        int measured = 0;
        int silent = 0;
        for (Pod pod : pods) {
            double aim = aim(source, pod);
            List<Quantity> figures = Stream.ofNullable(usage.get(Metadata.name(pod)))
                    .flatMap(metrics -> metrics.getContainers().stream())
                    .filter(container -> source.covers(container.getName()))
                    .flatMap(container -> Stream.ofNullable(container.getUsage().get(source.resource())))
                    .toList();
            if (Pods.phase(pod).equals(Pods.PENDING) || (source.isCpu() && !StatusConditions.isReady(pod))) {
                aimedOfStarting += aim;
            } else if (figures.isEmpty()) {
                aimedOfSilent += aim;
                silent++;
            } else {
                used += figures.stream().mapToLong(source::amount).sum();
                aimed += aim;
                measured++;
            }
        }
        if (measured == 0 || aimed <= 0) {
            throw new UnknownException("no ready pod has reported its use of " + source.resource() + " yet");
        }
        boolean up = used > aimed;
        double full =
                source.isUtilization() ? Math.max(1, PERCENT / source.target().getAverageUtilization()) : 1;
        double ratio = up
                ? used / (aimed + aimedOfSilent + aimedOfStarting)
                : (used + aimedOfSilent * full) / (aimed + aimedOfSilent);
        int asked = Counts.bounded((long) Math.ceil(ratio * (up ? pods.size() : measured + silent)));
        boolean stays = Math.abs(ratio - 1) <= TOLERANCE || (ratio > 1) != up || (asked > current) != up;
        return new Proposal(
                stays ? current : asked,
                source.resource()
                        + (source.isUtilization() ? " resource utilization (percentage of request)" : " resource"),
                status(spec, source, used / measured, used / aimed));
    }

    private static Source source(MetricSpec spec) throws UnknownException {
        if (spec.getResource() != null) {
            return new Source(
                    spec.getResource().getName(), "", spec.getResource().getTarget());
        }
        ContainerResourceMetricSource one = spec.getContainerResource();
        if (one == null) {
            throw new UnknownException(
                    "spec.metrics has the type " + spec.getType() + "; Resource and ContainerResource are accepted");
        }
        return new Source(one.getName(), one.getContainer(), one.getTarget());
    }

    /** Returns the pod's usage at exactly the target. */
    private static double aim(Source source, Pod pod) throws UnknownException {
        if (!source.isUtilization()) {
            return source.amount(source.target().getAverageValue());
        }
        long requested = 0;
        List<Container> running = Stream.concat(
                        pod.getSpec().getContainers().stream(),
                        pod.getSpec().getInitContainers().stream().filter(Sidecars::isSidecar))
                .filter(container -> source.covers(container.getName()))
                .toList();
        for (Container container : running) {
            ResourceRequirements resources = container.getResources();
            Quantity request = resources == null || resources.getRequests() == null
                    ? null
                    : resources.getRequests().get(source.resource());
            if (request == null) {
                throw new UnknownException("missing request for " + source.resource() + " in container "
                        + container.getName() + "; give it one, or use a target of the type AverageValue");
            }
            requested += source.amount(request);
        }
        return requested * (source.target().getAverageUtilization() / PERCENT);
    }

    private static MetricStatus status(MetricSpec spec, Source source, long average, double ratio) {
        MetricValueStatus value = new MetricValueStatus(
                source.isUtilization()
                        ? (Integer) Counts.bounded(
                                Math.round(ratio * source.target().getAverageUtilization()))
                        : null,
                source.isCpu() ? Quantities.ofCpuMillis(average) : Quantities.ofBytes(average),
                null);
        MetricStatusBuilder status = new MetricStatusBuilder().withType(spec.getType());
        return source.container().isEmpty()
                ? status.withResource(new ResourceMetricStatus(value, source.resource()))
                        .build()
                : status.withContainerResource(
                                new ContainerResourceMetricStatus(source.container(), value, source.resource()))
                        .build();
    }
}
