// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.usage;

import io.fabric8.kubernetes.api.model.Pod;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import net.statemesh.datapath.kernel.Traffic;
import net.statemesh.node.cri.ContainerView;
import net.statemesh.node.cri.PodView;
import net.statemesh.node.usage.Summary.ContainerStats;
import net.statemesh.node.usage.Summary.CpuStats;
import net.statemesh.node.usage.Summary.MemoryStats;
import net.statemesh.node.usage.Summary.NetworkStats;
import net.statemesh.node.usage.Summary.NodeStats;
import net.statemesh.node.usage.Summary.PodReference;
import net.statemesh.node.usage.Summary.PodStats;
import org.jspecify.annotations.Nullable;

/**
 * Measures the usage of the node and its pods on demand, without background sampling. CPU rates use an earlier sample
 * that is old enough to limit noise, and recent enough to be current.
 */
public final class UsageMeter {
    private static final Duration LEAST_WINDOW = Duration.ofSeconds(1);
    private static final Duration LONGEST_WINDOW = Duration.ofMinutes(1);
    /** Without a usable earlier sample, the caller waits this long for a second one. */
    private static final Duration OWN_WINDOW = Duration.ofMillis(500);

    private static final long NANOS_PER_SECOND = 1_000_000_000L;

    private final CgroupLayout layout;
    private final PodCgroups cgroups;
    private final String nodeName;
    private final Clock clock;
    private final Pause pause;
    private final Supplier<Map<String, Traffic>> traffic;
    private Sample earlier = Sample.NONE;
    private Sample latest = Sample.NONE;

    /** Creates a meter. {@code traffic} supplies the network counters by pod UID. */
    public UsageMeter(
            CgroupLayout layout,
            PodCgroups cgroups,
            String nodeName,
            Clock clock,
            Supplier<Map<String, Traffic>> traffic) {
        this(layout, cgroups, nodeName, clock, traffic, window -> TimeUnit.NANOSECONDS.sleep(window.toNanos()));
    }

    UsageMeter(
            CgroupLayout layout,
            PodCgroups cgroups,
            String nodeName,
            Clock clock,
            Supplier<Map<String, Traffic>> traffic,
            Pause pause) {
        this.layout = layout;
        this.cgroups = cgroups;
        this.nodeName = nodeName;
        this.clock = clock;
        this.traffic = traffic;
        this.pause = pause;
    }

    @FunctionalInterface
    interface Pause {
        void take(Duration window) throws InterruptedException;
    }

    /** The usage of all cgroups at one time, by path. */
    private record Sample(Instant time, Map<String, CgroupUsage> groups) {
        static final Sample NONE = new Sample(Instant.EPOCH, Map.of());

        boolean isBaselineFor(Sample now) {
            Duration age = Duration.between(time, now.time);
            return age.compareTo(LEAST_WINDOW) >= 0
                    && age.compareTo(LONGEST_WINDOW) <= 0
                    && groups.keySet().containsAll(now.groups.keySet());
        }
    }

    public synchronized Summary summary(Collection<Pod> pods, Function<String, PodView> views) {
        Sample now = sample(pods, views);
        if (latest.isBaselineFor(now)) {
            earlier = latest;
            latest = now;
        } else if (!earlier.isBaselineFor(now)) {
            earlier = now;
            try {
                pause.take(OWN_WINDOW);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            now = sample(pods, views);
            latest = now;
        }
        return new Measurement(earlier, now).summary(pods, views);
    }

    private Sample sample(Collection<Pod> pods, Function<String, PodView> views) {
        Map<String, CgroupUsage> groups = new HashMap<>();
        read(cgroups.parent(), groups);
        for (Pod pod : pods) {
            read(cgroups.path(pod), groups);
            running(views.apply(pod.getMetadata().getUid())).forEach(c -> read(path(pod, c), groups));
        }
        return new Sample(clock.instant(), groups);
    }

    private void read(String group, Map<String, CgroupUsage> into) {
        CgroupUsage.read(layout, group).ifPresent(usage -> into.put(group, usage));
    }

    private static List<ContainerView> running(PodView view) {
        return view.containers().stream().filter(ContainerView::running).toList();
    }

    private String path(Pod pod, ContainerView container) {
        return cgroups.path(pod) + "/" + container.id();
    }

    /** Computes a summary from two samples. */
    private final class Measurement {
        private final Sample before;
        private final Sample now;

        Measurement(Sample before, Sample now) {
            this.before = before;
            this.now = now;
        }

        Summary summary(Collection<Pod> pods, Function<String, PodView> views) {
            Map<String, Traffic> counted = traffic.get();
            List<PodStats> measured = pods.stream()
                    .filter(pod -> now.groups().containsKey(cgroups.path(pod)))
                    .map(pod -> pod(
                            pod,
                            views.apply(pod.getMetadata().getUid()),
                            counted.get(pod.getMetadata().getUid())))
                    .toList();
            return new Summary(new NodeStats(nodeName, cpu(cgroups.parent()), memory(cgroups.parent())), measured);
        }

        private PodStats pod(Pod pod, PodView view, @Nullable Traffic counted) {
            List<ContainerStats> containers = running(view).stream()
                    .filter(container -> now.groups().containsKey(path(pod, container)))
                    .map(container -> new ContainerStats(
                            container.name(), cpu(path(pod, container)), memory(path(pod, container))))
                    .toList();
            PodReference reference = new PodReference(
                    pod.getMetadata().getName(),
                    pod.getMetadata().getNamespace(),
                    pod.getMetadata().getUid());
            return new PodStats(
                    reference, cpu(cgroups.path(pod)), memory(cgroups.path(pod)), network(counted), containers);
        }

        private @Nullable NetworkStats network(@Nullable Traffic counted) {
            return counted == null
                    ? null
                    : new NetworkStats(
                            now.time().toString(),
                            "eth0",
                            counted.total().received(),
                            counted.total().sent(),
                            counted);
        }

        private CpuStats cpu(String group) {
            long used = usage(now, group).map(CgroupUsage::cpuNanos).orElse(0L);
            long usedBefore = usage(before, group).map(CgroupUsage::cpuNanos).orElse(used);
            long nanos = Math.max(1, Duration.between(before.time(), now.time()).toNanos());
            long rate = Math.round((double) Math.max(0, used - usedBefore) * NANOS_PER_SECOND / nanos);
            return new CpuStats(now.time().toString(), rate, used);
        }

        private MemoryStats memory(String group) {
            Optional<CgroupUsage> usage = usage(now, group);
            return new MemoryStats(
                    now.time().toString(),
                    usage.map(CgroupUsage::memoryBytes).orElse(0L),
                    usage.map(CgroupUsage::workingSetBytes).orElse(0L));
        }

        private static Optional<CgroupUsage> usage(Sample sample, String group) {
            return Optional.ofNullable(sample.groups().get(group));
        }
    }
}
