// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A one-word summary of an application's state. */
public enum Phase {
    /** No replica is ready yet, because the application is new or waits for capacity, quota or funds. */
    @JsonProperty("Pending")
    PENDING,
    /** The first replicas are starting, or a new revision is rolling out. */
    @JsonProperty("Deploying")
    DEPLOYING,
    /** Every desired replica is ready, and has the current revision unless a canary runs. */
    @JsonProperty("Serving")
    SERVING,
    /**
     * Some replicas are ready despite an invalid spec or a lasting problem, or replicas of a spec that has served are
     * no longer ready.
     */
    @JsonProperty("Degraded")
    DEGRADED,
    /** Replicas are terminating because the application was stopped. */
    @JsonProperty("Stopping")
    STOPPING,
    /** The application is stopped or scaled to zero. */
    @JsonProperty("Stopped")
    STOPPED,
    /** No replica is ready, because of an invalid spec or a lasting problem such as a crash loop. It is not final. */
    @JsonProperty("Failed")
    FAILED
}
