// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.service;

import java.util.List;

/**
 * One port of a Service.
 *
 * @param address the Service's IPv4 address
 * @param protocol the IANA number
 * @param stickySeconds the session affinity timeout, or 0 for none
 * @param targets the replicas for new connections, which are refused if there are none
 */
public record ServicePort(String address, int port, int protocol, int stickySeconds, List<Target> targets) {
    public ServicePort {
        targets = List.copyOf(targets);
    }

    /** Returns the node port with the same replicas. Its key has address 0. */
    public ServicePort atEveryNode(int nodePort) {
        return new ServicePort("0.0.0.0", nodePort, protocol, stickySeconds, targets);
    }
}
