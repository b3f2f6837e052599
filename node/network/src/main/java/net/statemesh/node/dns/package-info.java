// SPDX-License-Identifier: Apache-2.0
/**
 * The cluster DNS server for this node's pods.
 *
 * <p>Each node serves its own pods from a cache on disk, so names resolve while the master is unavailable. Pods list
 * two other nodes as fallbacks, which covers a restart.
 */
@NullMarked
package net.statemesh.node.dns;

import org.jspecify.annotations.NullMarked;
