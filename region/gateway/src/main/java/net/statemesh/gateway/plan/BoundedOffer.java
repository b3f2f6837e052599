// SPDX-License-Identifier: Apache-2.0
package net.statemesh.gateway.plan;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import net.statemesh.mesh.membership.MeshJson;

/**
 * An offer that its peer can read. The largest projects are left out first, so that no customer can cut off the others.
 */
public record BoundedOffer(Offer offer, Set<String> omittedProjects) {
    public static BoundedOffer of(Offer whole, int maxBytes) {
        Map<String, Long> sizes = new TreeMap<>();
        whole.projects().forEach(each -> sizes.merge(each.project(), bytes(each), Long::sum));
        whole.failover().forEach(each -> sizes.merge(each.project(), bytes(each), Long::sum));
        long total =
                bytes(new Offer(whole.zone(), List.of(), List.of(), whole.edge(), whole.gateways(), whole.relaysTo()));
        Set<String> omitted = new TreeSet<>();
        for (Map.Entry<String, Long> project :
                sizes.entrySet().stream().sorted(Map.Entry.comparingByValue()).toList()) {
            total += project.getValue();
            if (total > maxBytes) {
                omitted.add(project.getKey());
            }
        }
        return new BoundedOffer(
                new Offer(
                        whole.zone(),
                        whole.projects().stream()
                                .filter(each -> !omitted.contains(each.project()))
                                .toList(),
                        whole.failover().stream()
                                .filter(each -> !omitted.contains(each.project()))
                                .toList(),
                        whole.edge(),
                        whole.gateways(),
                        whole.relaysTo()),
                omitted);
    }

    /** The size includes a comma. */
    private static long bytes(Object item) {
        return MeshJson.write(item).length + 1L;
    }
}
