// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ComputeResources;
import net.statemesh.api.application.ContainerSpec;
import net.statemesh.api.application.UpdateStrategy;

/**
 * Compares a deploy with its project's quota. The zone enforces the quota, so this reports only what cannot fit: it
 * ignores pods that end by themselves, and accepts a change that needs no more than before. Pure.
 *
 * @param project the Project, with its quota and usage
 * @param present the project's applications by name
 * @param wanted the applications of the deploy by name
 * @param claims the sizes of the project's volume claims in bytes, by name
 */
record QuotaFit(
        JsonNode project,
        Map<String, ApplicationSpec> present,
        Map<String, ApplicationSpec> wanted,
        Map<String, Long> claims) {
    private enum Limit {
        CPU("cpu", "CPU"),
        MEMORY("memory", "memory"),
        PODS("pods", "replicas"),
        STORAGE("storage", "storage"),
        APPLICATIONS("applications", "applications");

        private final String field;
        private final String noun;

        Limit(String field, String noun) {
            this.field = field;
            this.noun = noun;
        }

        long amount(JsonNode amounts) {
            Quantity quantity = new Quantity(amounts.path(field).asText("0"));
            return this == CPU ? Quantities.cpuMillis(quantity) : Quantities.bytes(quantity);
        }

        String text(double amount) {
            return switch (this) {
                case CPU -> Quantities.ofCpuMillis((long) amount).toString();
                case MEMORY, STORAGE -> Quantities.ofBytes((long) amount).toString();
                case PODS, APPLICATIONS -> Long.toString((long) amount);
            };
        }

        double perReplica(ApplicationSpec spec) {
            return switch (this) {
                case CPU -> requested(spec, requests -> Quantities.cpuMillis(requests.cpu()));
                case MEMORY -> requested(spec, requests -> Quantities.bytes(requests.memory()));
                case PODS -> 1;
                case STORAGE, APPLICATIONS -> 0;
            };
        }

        /** A double is exact for every real amount, and does not overflow for an absurd one. */
        double need(ApplicationSpec spec) {
            return switch (this) {
                case CPU, MEMORY, PODS -> perReplica(spec) * replicas(spec);
                case STORAGE ->
                    spec.volumes().stream()
                            .mapToDouble(volume -> (double) Quantities.bytes(volume.size()))
                            .sum();
                case APPLICATIONS -> 1;
            };
        }

        double need(Stream<ApplicationSpec> specs) {
            return specs.mapToDouble(this::need).sum();
        }
    }

    /** Returns a sentence for each limit that the deploy exceeds. */
    List<String> excesses() {
        return limits().filter(limit -> need(limit) > free(limit) && need(limit) > before(limit))
                .map(limit -> limit.noun + ": the deploy needs " + limit.text(need(limit)) + ", and the quota is "
                        + limit.text((double) quota(limit))
                        + (others(limit) > 0
                                ? ", of which the rest of the project uses " + limit.text(others(limit))
                                : ""))
                .toList();
    }

    /** Returns a warning for each rolling update whose extra replica does not fit. */
    List<String> warnings() {
        return wanted.entrySet().stream()
                .filter(each -> present.containsKey(each.getKey()))
                .flatMap(each -> {
                    ApplicationSpec before = present.getOrDefault(each.getKey(), each.getValue());
                    return limits().filter(limit -> lacksExtraReplica(limit, before, each.getValue()))
                            .limit(1)
                            .map(limit -> "  ! The update of " + each.getKey()
                                    + " needs one extra replica, and the project's quota of " + limit.noun
                                    + " has no capacity for it → ask the zone administrator for a larger quota, or "
                                    + (replicas(before) == 1
                                            ? "stop the application first, which interrupts it"
                                            : "use fewer or smaller replicas first"));
                })
                .toList();
    }

    private boolean lacksExtraReplica(Limit limit, ApplicationSpec before, ApplicationSpec after) {
        return after.updateStrategy() != UpdateStrategy.SIMULTANEOUS
                && after.volumes().isEmpty()
                && !after.containers().equals(before.containers())
                && replicas(before) > 0
                && replicas(after) >= replicas(before)
                && limit.perReplica(after) > 0
                && limit.need(specs(true)) + limit.perReplica(after) > free(limit);
    }

    private Stream<Limit> limits() {
        return Stream.of(Limit.values())
                .filter(limit -> project.at("/spec/quota").hasNonNull(limit.field));
    }

    private long quota(Limit limit) {
        return limit.amount(project.at("/spec/quota"));
    }

    private double need(Limit limit) {
        return limit.need(wanted.values().stream());
    }

    private double free(Limit limit) {
        return (double) quota(limit) - others(limit);
    }

    /** What the deploy's applications have already. That includes the volumes that outlived a deleted application. */
    private double before(Limit limit) {
        return Math.max(limit.need(specs(true)), limit == Limit.STORAGE ? reusedBytes() : 0);
    }

    private double reusedBytes() {
        return wanted.entrySet().stream()
                .flatMapToDouble(each -> each.getValue().volumes().stream().mapToDouble(volume -> (double) Math.min(
                        Quantities.bytes(volume.size()), claims.getOrDefault(volume.claim(each.getKey()), 0L))))
                .sum();
    }

    /** Another application can declare more than it has received, so the project's usage is an upper bound. */
    private double others(Limit limit) {
        if (limit == Limit.STORAGE) {
            return claims.values().stream().mapToDouble(Long::doubleValue).sum() - reusedBytes();
        }
        double used = (double) limit.amount(project.at("/status/usage")) - before(limit);
        return Math.clamp(used, 0, limit.need(specs(false)));
    }

    /** The present applications that the deploy replaces, or those that it leaves alone. */
    private Stream<ApplicationSpec> specs(boolean replaced) {
        return present.entrySet().stream()
                .filter(each -> wanted.containsKey(each.getKey()) == replaced)
                .map(Map.Entry::getValue);
    }

    private static int replicas(ApplicationSpec spec) {
        if (spec.stopped()) {
            return 0;
        }
        return spec.autoscaling() == null ? spec.replicas() : spec.autoscaling().minReplicas();
    }

    private static double requested(ApplicationSpec spec, ToLongFunction<ComputeResources.Amounts> amount) {
        return Math.max(
                spec.containers().stream()
                        .mapToDouble(container -> requested(container, amount))
                        .sum(),
                spec.initContainers().stream()
                        .mapToDouble(container -> requested(container, amount))
                        .max()
                        .orElse(0));
    }

    private static double requested(ContainerSpec container, ToLongFunction<ComputeResources.Amounts> amount) {
        return (double) amount.applyAsLong(ComputeResources.effectiveRequests(container.resources()));
    }
}
