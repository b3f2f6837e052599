// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.health;

import io.fabric8.kubernetes.api.model.Node;
import java.util.Optional;
import net.statemesh.api.NodeAgent;
import net.statemesh.api.node.TrustTier;

/**
 * A node in the health protocol.
 *
 * @param number identifies the node in messages
 * @param port the UDP port, which has the number of the kubelet port
 */
record NodeEntry(String name, int number, String address, int port, boolean isVouched) {
    /** Returns empty until the node has reported its address. */
    static Optional<NodeEntry> of(Node node, int number) {
        return NodeAgent.address(node)
                .map(address -> new NodeEntry(
                        node.getMetadata().getName(),
                        number,
                        address.host(),
                        address.port(),
                        TrustTier.of(node) == TrustTier.VOUCHED));
    }
}
