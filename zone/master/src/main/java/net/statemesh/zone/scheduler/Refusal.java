// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import org.jspecify.annotations.Nullable;

/**
 * Why a filter rejects a node.
 *
 * @param reason a phrase that is equal for all nodes with the same problem, such as {@code lack 500m CPU} or
 *     {@code cordoned by alice}
 * @param free the node's free amount, for resource filters
 */
public record Refusal(
        String filter, String reason, @Nullable Figure free) {
    /** A comparable amount with its display text. */
    public record Figure(long amount, String text) {}

    static Refusal of(String filter, String reason) {
        return new Refusal(filter, reason, null);
    }

    /** Returns whether the reason names something missing rather than a state. */
    static boolean isLack(String reason) {
        return reason.startsWith(LACK);
    }

    /** The reason without its verb. */
    static String lacking(String reason) {
        return isLack(reason) ? reason.substring(LACK.length()) : reason;
    }

    private static final String LACK = "lack ";
}
