// SPDX-License-Identifier: Apache-2.0
package net.statemesh.block.catalog;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What would stop if a node were switched off. Nodes that are away or leave count for nothing, so that two cannot go by relying on each other. */
public final class Dependence {
    private static final int COPIES_THAT_SERVE = 2;

    private final List<String> voters;
    private final Set<String> staying;
    private final Set<String> leaving;
    private final Map<String, List<VolumeState>> inStepOn = new HashMap<>();

    public Dependence(List<Host> hosts, List<VolumeState> volumes, List<String> voters) {
        this.voters = volumes.isEmpty() ? List.of() : voters;
        leaving = hosts.stream()
                .filter(host -> host.use() == Host.Use.LEAVING)
                .map(Host::name)
                .collect(Collectors.toSet());
        staying = hosts.stream()
                .filter(host -> !host.isAway() && host.use() != Host.Use.LEAVING)
                .map(Host::name)
                .collect(Collectors.toSet());
        volumes.forEach(volume -> volume.copies()
                .inStep()
                .keySet()
                .forEach(node ->
                        inStepOn.computeIfAbsent(node, _ -> new ArrayList<>()).add(volume)));
    }

    /** For people; empty when it may go. One that has anything may go only once it is known to leave. */
    public Optional<String> on(String node) {
        List<VolumeState> volumes = inStepOn.getOrDefault(node, List.of());
        if (!leaving.contains(node)) {
            return volumes.isEmpty() && !voters.contains(node)
                    ? Optional.empty()
                    : Optional.of("it stores volume replicas or the volume catalog");
        }
        long stopping = volumes.stream()
                .filter(volume -> stayingOf(volume.copies().inStep().keySet()) < COPIES_THAT_SERVE)
                .count();
        if (stopping > 0) {
            return Optional.of(
                    "volumes that need another node for their copy first: " + stopping + " (kubectl get volumes -A)");
        }
        return voters.contains(node) && 2 * stayingOf(voters) <= voters.size()
                ? Optional.of("the catalog of volumes needs most of " + String.join(", ", voters))
                : Optional.empty();
    }

    private long stayingOf(Collection<String> nodes) {
        return nodes.stream().filter(staying::contains).count();
    }
}
