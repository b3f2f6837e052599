// SPDX-License-Identifier: Apache-2.0
/**
 * Keeps the standing of each node. Start with {@code Assessor}, which schedules challenges, and {@code Judge}, which
 * draws the conclusions.
 */
@NullMarked
package net.statemesh.capacity.assess;

import org.jspecify.annotations.NullMarked;
