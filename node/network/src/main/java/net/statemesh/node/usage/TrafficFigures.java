// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.usage;

import io.fabric8.kubernetes.api.model.Pod;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import net.statemesh.daemon.Daemon;
import net.statemesh.datapath.kernel.KernelException;
import net.statemesh.datapath.kernel.Traffic;
import net.statemesh.machine.Parts;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Exports the network traffic of pods as metrics, under the kubelet's metric names. */
@NullMarked
public final class TrafficFigures implements MeterBinder, AutoCloseable {
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Supplier<Map<String, Traffic>> traffic;
    private final Supplier<Collection<Pod>> pods;
    private final Map<String, List<Meter>> meters = new HashMap<>();
    private final Parts parts = new Parts();
    private volatile Map<String, Traffic> latest = Map.of();
    private @Nullable MeterRegistry registry;

    /**
     * Starts polling, but reads nothing until a registry is bound.
     *
     * @param traffic the counters by pod UID
     * @param pods this node's pods
     */
    public TrafficFigures(Supplier<Map<String, Traffic>> traffic, Supplier<Collection<Pod>> pods) {
        this.traffic = traffic;
        this.pods = pods;
        parts.keep(Daemon.start("traffic", Set.of(KernelException.class), this::read));
    }

    @Override
    public synchronized void bindTo(MeterRegistry to) {
        registry = to;
        read();
    }

    @Override
    public void close() {
        parts.close();
    }

    private synchronized Duration read() {
        MeterRegistry into = registry;
        if (into != null) {
            latest = traffic.get();
            for (Pod pod : pods.get()) {
                if (latest.containsKey(pod.getMetadata().getUid())) {
                    meters.computeIfAbsent(pod.getMetadata().getUid(), uid -> meters(into, pod));
                }
            }
            meters.entrySet().removeIf(each -> {
                boolean isGone = !latest.containsKey(each.getKey());
                if (isGone) {
                    each.getValue().forEach(into::remove);
                }
                return isGone;
            });
        }
        return INTERVAL;
    }

    private List<Meter> meters(MeterRegistry into, Pod pod) {
        List<Meter> made = new ArrayList<>();
        Map.<String, java.util.function.Function<Traffic, Traffic.Bytes>>of(
                        "project",
                        Traffic::project,
                        "zone",
                        Traffic::zone,
                        "internet",
                        Traffic::internet,
                        "region",
                        Traffic::region)
                .forEach((kind, bytes) -> {
                    made.add(meter(
                            into,
                            pod,
                            kind,
                            "transmit",
                            each -> bytes.apply(each).sent()));
                    made.add(meter(
                            into,
                            pod,
                            kind,
                            "receive",
                            each -> bytes.apply(each).received()));
                });
        return made;
    }

    private Meter meter(MeterRegistry into, Pod pod, String kind, String direction, ToLongFunction<Traffic> bytes) {
        String uid = pod.getMetadata().getUid();
        return FunctionCounter.builder("container.network." + direction + ".bytes", this, figures -> {
                    Traffic counted = figures.latest.get(uid);
                    return counted == null ? 0 : bytes.applyAsLong(counted);
                })
                .description("Bytes on the wire, including headers")
                .tags(Tags.of(
                        "namespace", pod.getMetadata().getNamespace(),
                        "pod", pod.getMetadata().getName(),
                        "traffic", kind))
                .register(into);
    }
}
