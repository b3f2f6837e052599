// SPDX-License-Identifier: Apache-2.0
package net.statemesh.node.service;

import java.nio.file.Path;
import net.statemesh.datapath.kernel.Perimeter;
import net.statemesh.datapath.kernel.Place;
import net.statemesh.node.host.EgressRules;
import net.statemesh.node.host.NodeAddresses;

/**
 * The settings of a node's network service.
 *
 * @param zone the zone's name, for the DNS suffix {@code svc.ZONE}
 * @param stateDirectory holds pod addresses, the DNS cache, the CNI socket and the BPF file system
 * @param cniDirectory containerd's {@code conf_dir}; the plugin is written to its subdirectory {@code bin}
 */
public record NetworkConfig(
        String nodeName,
        String zone,
        NodeAddresses addresses,
        EgressRules egress,
        Path stateDirectory,
        Path cniDirectory) {
    Place place() {
        return new Place(addresses.zone().range(), addresses.zone().machines(), addresses.gateway());
    }

    Perimeter perimeter() {
        return new Perimeter(
                addresses.address(),
                addresses.zone().control(),
                addresses.zone().apiService(),
                egress.allowsSmtp(),
                egress.connectionsPerSecond());
    }
}
