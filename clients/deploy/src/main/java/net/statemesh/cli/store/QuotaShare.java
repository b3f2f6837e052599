// SPDX-License-Identifier: Apache-2.0
package net.statemesh.cli.store;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.function.LongFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import net.statemesh.api.Quantities;
import net.statemesh.api.application.ApplicationSpec;
import net.statemesh.api.application.ComputeResources;

/** Amounts that count against a project's quota. Pure. */
record QuotaShare(long cpuMillis, long memoryBytes, long pods, long storageBytes) {
    /** Each spec is a single server with one container, or only its volumes if it is stopped. */
    static QuotaShare of(List<ApplicationSpec> specs) {
        List<ComputeResources.Amounts> running = specs.stream()
                .filter(spec -> !spec.stopped())
                .map(spec -> ComputeResources.effectiveRequests(
                        spec.containers().getFirst().resources()))
                .toList();
        return new QuotaShare(
                running.stream()
                        .mapToLong(requests -> Quantities.cpuMillis(requests.cpu()))
                        .sum(),
                running.stream()
                        .mapToLong(requests -> Quantities.bytes(requests.memory()))
                        .sum(),
                running.size(),
                specs.stream()
                        .flatMap(spec -> spec.volumes().stream())
                        .mapToLong(volume -> Quantities.bytes(volume.size()))
                        .sum());
    }

    /** @param amounts the quota or the usage of a Project */
    static QuotaShare used(JsonNode amounts, long storageBytes) {
        return new QuotaShare(
                Quantities.cpuMillis(quantity(amounts, "cpu")),
                Quantities.bytes(quantity(amounts, "memory")),
                amounts.path("pods").asLong(),
                storageBytes);
    }

    QuotaShare minus(QuotaShare other) {
        return new QuotaShare(
                cpuMillis - other.cpuMillis,
                memoryBytes - other.memoryBytes,
                pods - other.pods,
                storageBytes - other.storageBytes);
    }

    /** Returns a sentence for each limit that this addition exceeds. */
    List<String> excesses(JsonNode quota, QuotaShare used) {
        QuotaShare limit = used(quota, Quantities.bytes(quantity(quota, "storage")));
        record Resource(String field, String noun, ToLongFunction<QuotaShare> amount, LongFunction<Object> text) {}
        return Stream.of(
                        new Resource("cpu", "CPU", QuotaShare::cpuMillis, Quantities::ofCpuMillis),
                        new Resource("memory", "memory", QuotaShare::memoryBytes, Quantities::ofBytes),
                        new Resource("pods", "replicas", QuotaShare::pods, Long::toString),
                        new Resource("storage", "storage", QuotaShare::storageBytes, Quantities::ofBytes))
                .filter(resource -> quota.hasNonNull(resource.field))
                .flatMap(resource -> {
                    long needed = resource.amount.applyAsLong(this);
                    long allowed = resource.amount.applyAsLong(limit);
                    long free = Math.max(0, allowed - resource.amount.applyAsLong(used));
                    return needed <= free
                            ? Stream.empty()
                            : Stream.of(resource.noun + ": the request needs " + resource.text.apply(needed)
                                    + " more, and " + resource.text.apply(free) + " of " + resource.text.apply(allowed)
                                    + " is free");
                })
                .toList();
    }

    private static Quantity quantity(JsonNode amounts, String field) {
        return new Quantity(amounts.path(field).asText("0"));
    }
}
