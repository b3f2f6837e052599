// SPDX-License-Identifier: Apache-2.0
/**
 * The protocol that detects dead nodes and fences them before their exclusive workloads move. All of it is pure:
 * callers pass in the time and the messages, so a simulation can replay any failure from a seed.
 *
 * <p>Start at {@code master.ZoneHealth} for the master's side and {@code member.Member} for a node's side.
 * {@code protocol} has the messages and timing constants.
 *
 * <p>A random ring assigns each node four watchers. A node sends five heartbeats per second to the master and one to
 * each watcher, so its traffic does not grow with the zone. The witnesses of a suspected node are its watchers and the
 * nodes that it watches.
 *
 * <p>{@code ./build sim health} injects loss, delays, partitions, pauses and clock drift. It checks that no reachable
 * node is declared dead, that every death is detected in time, and that nothing exclusive is held twice.
 */
@NullMarked
package net.statemesh.health;

import org.jspecify.annotations.NullMarked;
