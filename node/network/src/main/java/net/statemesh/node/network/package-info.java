// SPDX-License-Identifier: Apache-2.0
/**
 * The pod network of this node: the CNI plugin and routes to other nodes.
 *
 * <p>The CNI plugin only forwards the request to this process. It is written in Perl, which every supported system has,
 * because a JVM would take longer to start than the pod.
 */
@NullMarked
package net.statemesh.node.network;

import org.jspecify.annotations.NullMarked;
