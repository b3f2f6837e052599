// SPDX-License-Identifier: Apache-2.0
package net.statemesh.volumes.cluster;

import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import net.statemesh.api.volume.StoragePlaces;
import net.statemesh.block.catalog.VoterChoice;
import net.statemesh.storage.catalog.Directory;
import net.statemesh.storage.catalog.View;
import net.statemesh.storage.catalog.Voter;

/**
 * Computes the next directory.
 *
 * @param addresses the addresses of the running storage services, by node
 */
record DirectoryPlan(SortedMap<String, String> addresses, String controllerAddress) {
    /** Chooses the founding voters. Others join once these have a leader. */
    Directory first() {
        return Directory.ofFounders(
                addresses.keySet().stream()
                        .limit(VoterChoice.FEW)
                        .map(this::located)
                        .flatMap(Optional::stream)
                        .toList(),
                controllerAddress);
    }

    /** Updates only the addresses, which moved voters need to elect a leader. */
    Directory moved(Directory before) {
        return new Directory(
                located(before.voters().stream().map(Voter::node).toList(), before),
                located(before.next().stream().map(Voter::node).toList(), before),
                before.founding(),
                controllerAddress,
                before.generation());
    }

    /** The voters that the leader reports override any earlier plan. */
    Directory after(Directory before, View zone) {
        return after(before, zone, VoterChoice.next(zone.voters(), zone.hosts()));
    }

    Directory after(Directory before, View zone, List<String> next) {
        List<Voter> voters = located(zone.voters(), before);
        if (voters.isEmpty() || voters.size() < zone.voters().size()) {
            return moved(before);
        }
        return new Directory(voters, located(next, before), false, controllerAddress, before.generation());
    }

    private List<Voter> located(List<String> nodes, Directory before) {
        return nodes.stream()
                .flatMap(node -> located(node).or(() -> before.find(node)).stream())
                .toList();
    }

    Optional<Voter> located(String node) {
        return Optional.ofNullable(addresses.get(node))
                .map(address -> new Voter(
                        node,
                        StoragePlaces.at(address, StoragePlaces.SERVICE_PORT),
                        StoragePlaces.at(address, StoragePlaces.RAFT_PORT)));
    }
}
