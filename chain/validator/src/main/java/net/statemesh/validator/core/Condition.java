// SPDX-License-Identifier: Apache-2.0
package net.statemesh.validator.core;

import org.jspecify.annotations.Nullable;

/**
 * What a node reports in addition to its trouble.
 *
 * @param isHalted whether blocks are long overdue on this node
 * @param warning what needs the operator's attention although the node works; null if nothing does
 * @param upgradeSupportPercent the weight that has signalled the next protocol version in this epoch; null if none has
 */
public record Condition(
        boolean isHalted,
        @Nullable String warning,
        @Nullable Integer upgradeSupportPercent) {
    public static final Condition NORMAL = new Condition(false, null, null);
}
