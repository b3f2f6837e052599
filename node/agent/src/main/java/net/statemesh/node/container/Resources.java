// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.container;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;
import net.statemesh.api.Sidecars;
import net.statemesh.node.cri.wire.LinuxContainerResources;
import org.jspecify.annotations.Nullable;

/** Converts requests and limits to cgroup settings. */
public final class Resources {
    public static final String CPU = "cpu";
    public static final String MEMORY = "memory";
    private static final long CPU_PERIOD_MICROS = 100_000;
    private static final long MIN_QUOTA_MICROS = 1_000;
    private static final long SHARES_PER_CPU = 1_024;
    private static final long MIN_SHARES = 2;
    /** The kernel's maximum. */
    private static final long MAX_SHARES = 262_144;

    private static final long MILLIS_PER_CPU = 1_000;

    private Resources() {}

    /** The caller supplies {@code oomScoreAdj}, because it depends on the pod's QoS class. */
    static LinuxContainerResources of(Container container, long oomScoreAdj) {
        return linux(limitsOf(container), oomScoreAdj);
    }

    /** Returns the peak limits of the containers that run together, plus the pod's overhead. */
    public static Limits ofPod(PodSpec spec) {
        Limits most = Sidecars.mostAtOneTime(spec, Resources::limitsOf, Limits.ZERO, Limits::plus, Limits::max);
        Map<String, Quantity> overhead = spec.getOverhead() == null ? Map.of() : spec.getOverhead();
        long cpu = Quantities.cpuMillis(overhead.get(CPU));
        return most.plus(new Limits(cpu, Optional.of(cpu), Optional.of(Quantities.bytes(overhead.get(MEMORY)))));
    }

    static LinuxContainerResources linux(Limits limits, long oomScoreAdj) {
        LinuxContainerResources.Builder builder = LinuxContainerResources.newBuilder()
                .setCpuShares(limits.cpuShares())
                .setOomScoreAdj(oomScoreAdj);
        limits.cpuQuotaMicros()
                .ifPresent(quota -> builder.setCpuPeriod(CPU_PERIOD_MICROS).setCpuQuota(quota));
        limits.memory().ifPresent(builder::setMemoryLimitInBytes);
        return builder.build();
    }

    private static Limits limitsOf(Container container) {
        Optional<Long> cpuLimit = limit(container, CPU).map(Quantities::cpuMillis);
        long cpuRequest = request(container, CPU)
                .map(Quantities::cpuMillis)
                .or(() -> cpuLimit)
                .orElse(0L);
        return new Limits(cpuRequest, cpuLimit, limit(container, MEMORY).map(Quantities::bytes));
    }

    static Optional<Quantity> request(Container container, String name) {
        return amount(container, name, ResourceRequirements::getRequests);
    }

    /** A limit of zero counts as no limit. */
    static Optional<Quantity> limit(Container container, String name) {
        return amount(container, name, ResourceRequirements::getLimits)
                .filter(limit -> limit.getNumericalAmount().signum() > 0);
    }

    private static Optional<Quantity> amount(
            Container container, String name, Function<ResourceRequirements, @Nullable Map<String, Quantity>> which) {
        return Optional.ofNullable(container.getResources()).map(which).map(amounts -> amounts.get(name));
    }

    /**
     * The resources of a container or pod.
     *
     * @param cpuLimitMillis empty if unlimited
     * @param memory in bytes; empty if unlimited
     */
    public record Limits(long cpuRequestMillis, Optional<Long> cpuLimitMillis, Optional<Long> memory) {
        static final Limits ZERO = new Limits(0, Optional.of(0L), Optional.of(0L));

        /** The sum is unlimited if either part is. */
        Limits plus(Limits other) {
            return new Limits(
                    cpuRequestMillis + other.cpuRequestMillis,
                    both(cpuLimitMillis, other.cpuLimitMillis, true),
                    both(memory, other.memory, true));
        }

        Limits max(Limits other) {
            return new Limits(
                    Math.max(cpuRequestMillis, other.cpuRequestMillis),
                    both(cpuLimitMillis, other.cpuLimitMillis, false),
                    both(memory, other.memory, false));
        }

        public long cpuShares() {
            return Math.clamp(cpuRequestMillis * SHARES_PER_CPU / MILLIS_PER_CPU, MIN_SHARES, MAX_SHARES);
        }

        /** Returns the CPU quota per period of 100 ms. */
        public Optional<Long> cpuQuotaMicros() {
            return cpuLimitMillis.map(m -> Math.max(MIN_QUOTA_MICROS, m * CPU_PERIOD_MICROS / MILLIS_PER_CPU));
        }

        public static long cpuPeriodMicros() {
            return CPU_PERIOD_MICROS;
        }

        private static Optional<Long> both(Optional<Long> one, Optional<Long> two, boolean sum) {
            return Stream.of(one, two).allMatch(Optional::isPresent)
                    ? Optional.of(sum ? one.get() + two.get() : Math.max(one.get(), two.get()))
                    : Optional.empty();
        }
    }
}
