// SPDX-License-Identifier: Apache-2.0
/**
 * Derives a node's liveness, drain state and election status, so that all components agree on them.
 *
 * <p>An operator's settings travel on the node's Lease, because every node can read all Nodes, but no other node's
 * Lease.
 */
@NullMarked
package net.statemesh.api.node;

import org.jspecify.annotations.NullMarked;
