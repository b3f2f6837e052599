// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.route;

import java.util.Objects;

/**
 * Marks a path whose configuration cannot be applied. Routers keep the path and return 500 for it, because dropping it
 * would send its requests to a shorter path that may have no guard (no rule that restricts access).
 *
 * @param reason the explanation in the owner's Events; visitors never see it
 */
public record Refused(String reason, Extent extent) {
    /** Which of the host's other routes the refusal overrides. It never overrides a route that has its own guard. */
    public enum Extent {
        /** The configuration asked for no guard, so any other route at the same path takes precedence. */
        FALLBACK,
        /** The path is known. The refusal also replaces an unguarded route at the same path. */
        PATH,
        /** Only a prefix of the path is known. The refusal replaces all unguarded routes at and below that prefix. */
        SUBTREE
    }

    public Refused {
        reason = Objects.requireNonNullElse(reason, "it is marked as refused");
        extent = Objects.requireNonNullElse(extent, Extent.PATH);
    }
}
