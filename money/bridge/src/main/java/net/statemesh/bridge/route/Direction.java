// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bridge.route;

import java.util.Locale;

/** Each direction numbers its transfers from zero. */
public enum Direction {
    /** From the foreign chain to the home chain. */
    DEPOSIT,
    WITHDRAWAL;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
