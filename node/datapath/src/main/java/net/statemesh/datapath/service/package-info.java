// SPDX-License-Identifier: Apache-2.0
/**
 * The datapath's model of Services: ports and their replicas.
 *
 * <p>The client pod's veth translates the address, so no state is needed elsewhere and the replica sees the client. The
 * choice is checked for each datagram and each new connection, so nothing needs cleaning up when a replica goes.
 *
 * <p>The router relays UDP, which hides the client's address. It therefore sends that address to port 9 of the replica,
 * and the program on the pod's veth rewrites the datagrams. A PROXY header could not be stripped from fragments.
 */
@NullMarked
package net.statemesh.datapath.service;

import org.jspecify.annotations.NullMarked;
