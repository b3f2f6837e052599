// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.supervisor;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.List;

/** Which processes of a zone run, and how often each had to be started again. */
record SupervisorFigures(List<Supervised> components) implements MeterBinder {
    @Override
    public void bindTo(MeterRegistry registry) {
        for (Supervised component : components) {
            Gauge.builder(
                            "statemesh.component.up",
                            component,
                            each -> each.record().isAlive() ? 1 : each.isAsleep() ? Double.NaN : 0)
                    .tag("component", component.name())
                    .description("Whether the process is running")
                    .register(registry);
            FunctionCounter.builder(
                            "statemesh.component.restarts",
                            component,
                            each -> each.record().restarts())
                    .tag("component", component.name())
                    .description("Number of restarts")
                    .register(registry);
        }
    }
}
