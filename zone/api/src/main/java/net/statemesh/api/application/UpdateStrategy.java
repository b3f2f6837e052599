// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How replicas of a new revision replace the old ones. */
public enum UpdateStrategy {
    /**
     * Adds one replica at a time, and terminates a ready old one only when a new one is ready. With a volume, the old
     * replica terminates first.
     */
    @JsonProperty("Rolling")
    ROLLING,
    /** Replaces all replicas at once. */
    @JsonProperty("Simultaneous")
    SIMULTANEOUS
}
