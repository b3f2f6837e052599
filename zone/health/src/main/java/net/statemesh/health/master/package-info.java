// SPDX-License-Identifier: Apache-2.0
/**
 * The master's side of the health protocol. It is pure: callers supply time and messages.
 *
 * <p>Heartbeats are numbered, so the master measures loss and jitter for each node. It computes phi, the negative
 * logarithm of the probability that the current silence is harmless. At phi 3 and at least 600 ms of silence, it asks
 * up to six witnesses to probe the node's agent and its machine. The node is dead if at least one has reported and none
 * reached anything. Silence does not count while the master itself was not running.
 *
 * <p>To fence a dead node, the master publishes assignments without it. It waits until, in every group that the node
 * might still use, so many members have confirmed or are themselves fenced that the rest cannot form a majority. It
 * then waits for the lease, twice the allowed clock drift, and a margin. A fenced node gets no grants until it uses a
 * later assignment, so its view of the API is at least that recent.
 *
 * <p>Groups change one published version at a time, and the old group counts until the node confirms the new one.
 * Masters share no memory, so a new one waits for a full lease period before it fences a node.
 */
@NullMarked
package net.statemesh.health.master;

import org.jspecify.annotations.NullMarked;
