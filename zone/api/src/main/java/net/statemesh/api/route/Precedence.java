// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.route;

import org.jspecify.annotations.Nullable;

/**
 * Decides which of several routes with the same host and path gets the requests. Later constants win; among equals, the
 * older route wins. A guard is a rule that restricts access, and a {@link Refused} route returns 500.
 */
public enum Precedence {
    /** The route is refused, and its configuration has no guard. */
    FALLBACK,
    OPEN,
    /** The route is refused, and its configuration may have a guard. */
    CLOSED,
    GUARDED;

    public static Precedence of(@Nullable RouteRules rules, Refused.@Nullable Extent refused) {
        if (refused != null) {
            return refused == Refused.Extent.FALLBACK ? FALLBACK : CLOSED;
        }
        return rules != null && rules.restrictsAccess() ? GUARDED : OPEN;
    }

    /** Whether some clients must not reach the backend through this route. */
    public boolean restricts() {
        return this == CLOSED || this == GUARDED;
    }
}
