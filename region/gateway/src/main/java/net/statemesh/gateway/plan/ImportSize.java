// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.plan;

import java.util.stream.DoubleStream;

/**
 * What remote projects take of the nodes' eBPF maps and of the zone's Service range.
 *
 * @param targets the pairs of a Service port and a ready pod
 */
record ImportSize(long pods, long services, long ports, long targets) {
    static final ImportSize ZERO = new ImportSize(0, 0, 0, 0);

    /** Three quarters of the maps of ports and targets remain for the zone's own Services. */
    private static final ImportSize LIMIT = new ImportSize(32_768, 2_048, 16_384, 65_536);

    static ImportSize of(Offer.Export project) {
        return new ImportSize(
                project.pods().size(),
                project.services().size(),
                project.services().stream()
                        .mapToLong(service -> service.ports().size())
                        .sum(),
                project.services().stream()
                        .flatMap(service -> service.backends().stream())
                        .mapToLong(backend -> Math.max(1L, backend.ports().size())
                                * backend.addresses().size())
                        .sum());
    }

    ImportSize plus(ImportSize other) {
        return new ImportSize(
                pods + other.pods, services + other.services, ports + other.ports, targets + other.targets);
    }

    /** Returns the largest fraction that it takes of any limit. */
    double share() {
        return DoubleStream.of(
                        (double) pods / LIMIT.pods,
                        (double) services / LIMIT.services,
                        (double) ports / LIMIT.ports,
                        (double) targets / LIMIT.targets)
                .max()
                .orElseThrow();
    }
}
