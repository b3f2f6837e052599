// SPDX-License-Identifier: Apache-2.0
package net.statemesh.daemon;

import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.binder.jvm.ClassLoaderMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmGcMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.core.instrument.binder.jvm.JvmThreadMetrics;
import io.micrometer.core.instrument.binder.system.FileDescriptorMetrics;
import io.micrometer.core.instrument.binder.system.ProcessorMetrics;
import io.micrometer.core.instrument.binder.system.UptimeMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.util.ArrayList;
import java.util.List;
import net.statemesh.daemon.StatusPages.Page;
import org.jspecify.annotations.Nullable;

/**
 * Provides the JVM's and the process's own metrics for Prometheus. Collection starts with the first scrape, so unused
 * metrics cost nothing.
 */
public final class Metrics implements AutoCloseable {
    public static final String PATH = "/metrics";

    /** The media type of Prometheus' text format. */
    public static final String TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private final List<MeterBinder> binders = new ArrayList<>();
    private @Nullable JvmGcMetrics collections;
    private @Nullable PrometheusMeterRegistry registry;

    /** Takes the process's own metrics, which are bound on the first scrape. */
    public Metrics(MeterBinder... own) {
        binders.addAll(List.of(own));
    }

    /** Adds metrics, also after the first scrape. */
    public synchronized void add(MeterBinder more) {
        binders.add(more);
        PrometheusMeterRegistry running = registry;
        if (running != null) {
            more.bindTo(running);
        }
    }

    /** Returns the current values in Prometheus' text format. */
    public synchronized String text() {
        PrometheusMeterRegistry running = registry;
        if (running == null) {
            running = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
            JvmGcMetrics garbage = new JvmGcMetrics();
            collections = garbage;
            for (MeterBinder runtime : List.of(
                    new JvmMemoryMetrics(),
                    garbage,
                    new JvmThreadMetrics(),
                    new ClassLoaderMetrics(),
                    new ProcessorMetrics(),
                    new FileDescriptorMetrics(),
                    new UptimeMetrics())) {
                runtime.bindTo(running);
            }
            for (MeterBinder own : binders) {
                own.bindTo(running);
            }
            registry = running;
        }
        return running.scrape();
    }

    public Page page() {
        return new Page(200, TYPE, text());
    }

    @Override
    public synchronized void close() {
        if (registry != null && collections != null) {
            collections.close();
            registry.close();
            registry = null;
        }
    }
}
