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

/**
 * Determines whether volumes depend on a node. Unreachable and leaving nodes do not count, so two nodes cannot both
 * leave by relying on each other.
 */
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

    /**
     * Returns why the node must stay, if it must. A node with in-sync replicas or a vote must first be marked as
     * leaving. Votes matter only while volumes exist.
     */
    public Optional<String> on(String node) {
        List<VolumeState> volumes = inStepOn.getOrDefault(node, List.of());
        if (!leaving.contains(node)) {
            return volumes.isEmpty() && !voters.contains(node)
                    ? Optional.empty()
                    : Optional.of("it stores volume replicas or the volume catalog");
        }
        long stopping = volumes.stream()
                .filter(volume -> stayingOf(volume.copies().inStep().keySet()) < COPIES_THAT_SERVE
                        || isLastVouched(node, volume.copies()))
                .count();
        if (stopping > 0) {
            return Optional.of("volumes that need another node for their replica first: " + stopping
                    + " (kubectl get volumes -A)");
        }
        return voters.contains(node) && 2 * stayingOf(voters) <= voters.size()
                ? Optional.of("the volume catalog needs a majority of " + String.join(", ", voters))
                : Optional.empty();
    }

    private boolean isLastVouched(String node, VolumeState.Copies copies) {
        return copies.isVouched(node)
                && copies.inStep().keySet().stream().filter(copies::isVouched).noneMatch(staying::contains);
    }

    private long stayingOf(Collection<String> nodes) {
        return nodes.stream().filter(staying::contains).count();
    }
}
