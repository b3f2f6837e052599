// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.validation;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.function.Function;
import java.util.stream.Stream;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.Autoscaling;
import net.statemesh.api.application.ComputeResources;
import net.statemesh.api.application.ContainerSpec;
import org.jspecify.annotations.Nullable;

/** Validates the bounds and targets of autoscaling. */
final class AutoscalingValidation {
    private static final String FIELD = "spec.autoscaling";

    private final Violations violations;

    AutoscalingValidation(Violations violations) {
        this.violations = violations;
    }

    void check(ApplicationSpec spec) {
        Autoscaling wanted = spec.autoscaling();
        if (wanted == null) {
            return;
        }
        int most = wanted.maxReplicas();
        violations.require(
                most >= wanted.minReplicas(),
                FIELD + ".maxReplicas",
                most,
                "at least minReplicas, which is " + wanted.minReplicas());
        ApplicationValidation.ofReplicas(spec, most)
                .ifPresent(_ -> violations.add(
                        FIELD + ".maxReplicas", most, "1, because one replica at a time can write a volume"));
        boolean hasTarget =
                wanted.requestsPerSecond() != null || wanted.cpuPercent() != null || wanted.memoryPercent() != null;
        violations.require(
                hasTarget || most <= Math.max(1, wanted.minReplicas()),
                FIELD + ".maxReplicas",
                most,
                "more than " + Math.max(1, wanted.minReplicas())
                        + " only with a target: requestsPerSecond, cpuPercent or memoryPercent");
        if (spec.entrypoints().isEmpty()) {
            violations.require(
                    !wanted.sleeps(),
                    FIELD + ".minReplicas",
                    0,
                    "1 or more without an entrypoint, because no request could wake the application");
            violations.require(
                    wanted.requestsPerSecond() == null,
                    FIELD + ".requestsPerSecond",
                    wanted.requestsPerSecond(),
                    "none without an entrypoint, because routers count the requests");
        }
        percentTarget(spec, "cpu", wanted.cpuPercent(), ComputeResources.Amounts::cpu);
        percentTarget(spec, "memory", wanted.memoryPercent(), ComputeResources.Amounts::memory);
        if (spec.placement() != null && spec.placement().gang() != null) {
            violations.add(
                    FIELD + ".maxReplicas",
                    most,
                    "no autoscaling for a gang, whose replicas start together or not at all");
        }
    }

    private void percentTarget(
            ApplicationSpec spec,
            String resource,
            @Nullable Integer percent,
            Function<ComputeResources.Amounts, @Nullable Quantity> amount) {
        if (percent == null) {
            return;
        }
        for (ContainerSpec container : spec.containers()) {
            ComputeResources resources = container.resources();
            violations.require(
                    resources != null
                            && Stream.of(resources.requests(), resources.limits())
                                    .anyMatch(amounts -> amounts != null && amount.apply(amounts) != null),
                    FIELD + "." + resource + "Percent",
                    percent,
                    "a percentage of the request, so container '" + container.name() + "' needs resources.requests."
                            + resource + " (apps deploy --" + resource + ")");
        }
    }
}
