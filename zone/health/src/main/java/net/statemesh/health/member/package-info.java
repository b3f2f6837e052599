// SPDX-License-Identifier: Apache-2.0
/**
 * A node's side of the health protocol. It is pure: callers supply time and messages.
 *
 * <p>A node's group consists of the node and its watchers. The node holds its lease while a majority of the group
 * grants it, and each grant counts from the time at which it was requested. A watcher grants only while it holds its
 * own lease, and only to the nodes in its assignment. The caller's clock must be monotonic and continue during suspend.
 */
@NullMarked
package net.statemesh.health.member;

import org.jspecify.annotations.NullMarked;
