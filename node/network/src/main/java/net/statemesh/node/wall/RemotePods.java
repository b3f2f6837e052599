// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.wall;

import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.statemesh.api.region.RegionNames;
import net.statemesh.datapath.policy.PodGroup;

/**
 * Reads the pods of peer projects in other zones. Policies see them as pods of the local project with two labels. Pure.
 */
final class RemotePods {
    private RemotePods() {}

    static boolean listsPods(EndpointSlice slice) {
        return !RegionNames.imported(slice, RegionNames.PEER_OF).isEmpty();
    }

    static PodGroup group(EndpointSlice slice) {
        SortedMap<String, String> labels = new TreeMap<>();
        Stream.of(RegionNames.PEER_ZONE, RegionNames.PEER_PROJECT)
                .forEach(label -> labels.put(label, RegionNames.imported(slice, label)));
        return new PodGroup(
                RegionNames.imported(slice, RegionNames.PEER_OF),
                labels,
                new TreeMap<>(),
                slice.getEndpoints().stream()
                        .flatMap(endpoint -> endpoint.getAddresses().stream())
                        .collect(Collectors.toSet()));
    }
}
