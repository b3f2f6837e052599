// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import org.jspecify.annotations.Nullable;

/**
 * The number of nodes rejected for one reason.
 *
 * @param reason as in {@link Refusal}
 * @param alone how many were rejected for this reason only; a {@link NodeFilter}'s count ignores capacity and
 *     topology
 * @param nearest the node with the most of the lacking resource, or empty
 * @param free that node's free amount
 */
public record Tally(
        String filter, String reason, int nodes, int alone, String nearest, Refusal.@Nullable Figure free) {}
