// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.plan.autoscale;

import java.util.Locale;
import net.statemesh.api.application.Autoscaling;
import org.jspecify.annotations.Nullable;

/** A per-replica metric that autoscaling can target. */
public enum Target {
    REQUESTS,
    CPU,
    MEMORY;

    /** Returns the spec's target in requests per second or percent of the resource request, or null if it has none. */
    public @Nullable Integer in(Autoscaling spec) {
        return switch (this) {
            case REQUESTS -> spec.requestsPerSecond();
            case CPU -> spec.cpuPercent();
            case MEMORY -> spec.memoryPercent();
        };
    }

    String describe(double total, int wanted, int replicas) {
        return switch (this) {
            case REQUESTS ->
                String.format(
                        Locale.ROOT,
                        "the load is %.1f requests per second, and the target is %d per replica",
                        total,
                        wanted);
            case CPU, MEMORY ->
                String.format(
                        Locale.ROOT,
                        "replicas use %.0f %% of the %s that they request, and the target is %d %%",
                        total / replicas,
                        this == CPU ? "CPU" : "memory",
                        wanted);
        };
    }
}
