// SPDX-License-Identifier: Apache-2.0
package net.statemesh.datapath.service;

import java.util.List;

/**
 * One port of a Service.
 *
 * @param address IPv4 of the Service
 * @param protocol number of IANA
 * @param stickySeconds how long a client stays with a replica after it has asked it; 0 when each connection may go to another one
 * @param targets where new connections go; with none they are refused
 */
public record ServicePort(String address, int port, int protocol, int stickySeconds, List<Target> targets) {
    public ServicePort {
        targets = List.copyOf(targets);
    }

    /** The same replicas behind a port of all nodes, which the programs look up without an address. */
    public ServicePort atEveryNode(int nodePort) {
        return new ServicePort("0.0.0.0", nodePort, protocol, stickySeconds, targets);
    }
}
