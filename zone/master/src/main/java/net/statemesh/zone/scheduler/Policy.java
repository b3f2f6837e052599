// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.scheduler;

import net.statemesh.api.project.Profile;

/** How to choose among nodes that fit. */
public enum Policy {
    /** Prefers the emptiest node, which limits the impact of a failure and leaves headroom. */
    SPREADING,
    /** Prefers the fullest node, which keeps whole nodes free for large pods. */
    PACKING;

    public static Policy of(Profile profile) {
        return switch (profile) {
            case HPC, GPU -> PACKING;
            case CLOUD, HYBRID, EDGE, MYNODE -> SPREADING;
        };
    }
}
