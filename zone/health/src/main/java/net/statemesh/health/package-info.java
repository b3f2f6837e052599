// SPDX-License-Identifier: Apache-2.0
/**
 * The protocol that detects dead nodes and fences them before their exclusive workloads move. All of it is pure:
 * callers pass in the time and the messages, so a simulation can replay any failure from a seed.
 *
 * <p>Start at {@code master.ZoneHealth} for the master's side and {@code member.Member} for a node's side.
 * {@code protocol} has the messages and timing constants. docs/internals/health.md explains the algorithm.
 */
@NullMarked
package net.statemesh.health;

import org.jspecify.annotations.NullMarked;
