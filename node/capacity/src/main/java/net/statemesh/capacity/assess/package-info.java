// SPDX-License-Identifier: Apache-2.0
/**
 * Keeps the standing of each node. Start with {@code Assessor}, which schedules challenges, and {@code Judge}, which
 * draws the conclusions.
 *
 * <p>The assessor writes with its own identity, so the master needs no permission to create pods outside projects. It
 * keeps the times of future challenges only in memory. A challenge must prove what the kernel would give it even if
 * every other pod were busy, because extrapolating from its slice would reward an operator who fills a node with idle
 * pods.
 */
@NullMarked
package net.statemesh.capacity.assess;

import org.jspecify.annotations.NullMarked;
