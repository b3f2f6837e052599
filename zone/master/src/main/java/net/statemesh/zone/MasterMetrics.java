// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone;

import io.fabric8.kubernetes.api.model.Pod;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import net.statemesh.api.ApiWord;
import net.statemesh.api.application.Application;
import net.statemesh.api.application.Phase;
import net.statemesh.api.node.NodeLife;
import net.statemesh.zone.cache.ZoneCache;
import org.jspecify.annotations.Nullable;

/** The master's gauges. Those that count objects are NaN until the cache is synced. */
final class MasterMetrics implements MeterBinder {
    private final BooleanSupplier leads;
    private final Supplier<@Nullable MasterView> view;

    MasterMetrics(BooleanSupplier leads, Supplier<@Nullable MasterView> view) {
        this.leads = leads;
        this.view = view;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        Gauge.builder("statemesh.master.leads", () -> leads.getAsBoolean() ? 1 : 0)
                .description("Whether this master is the leader")
                .register(registry);
        for (Phase phase : Phase.values()) {
            gauge("statemesh.applications", cache -> applications(cache, phase))
                    .tag("phase", ApiWord.of(phase))
                    .description("Applications by phase")
                    .register(registry);
        }
        for (NodeLife life : NodeLife.values()) {
            if (life != NodeLife.GONE) {
                gauge("statemesh.nodes", cache -> nodes(cache, life))
                        .tag("life", ApiWord.of(life))
                        .description("Nodes by state")
                        .register(registry);
            }
        }
        gauge("statemesh.replicas.waiting", MasterMetrics::waiting)
                .description("Pods that have no node yet")
                .register(registry);
    }

    private Gauge.Builder<Supplier<Number>> gauge(String name, ToLongFunction<ZoneCache> count) {
        return Gauge.builder(name, () -> {
            MasterView seen = view.get();
            return seen == null ? Double.NaN : count.applyAsLong(seen.cache());
        });
    }

    private static long applications(ZoneCache cache, Phase phase) {
        return cache.applications().getIndexer().list().stream()
                .filter(application -> phase(application) == phase)
                .count();
    }

    private static Phase phase(Application application) {
        return Objects.requireNonNullElse(application.state().phase(), Phase.PENDING);
    }

    private static long nodes(ZoneCache cache, NodeLife life) {
        return cache.nodes().getIndexer().list().stream()
                .filter(node -> NodeLife.of(node) == life)
                .count();
    }

    private static long waiting(ZoneCache cache) {
        return cache.pods().getIndexer().list().stream()
                .filter(MasterMetrics::isWaiting)
                .count();
    }

    private static boolean isWaiting(Pod pod) {
        return pod.getSpec().getNodeName() == null && pod.getMetadata().getDeletionTimestamp() == null;
    }
}
