// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A one-word summary of an application's state. */
public enum Phase {
    /** Nothing runs yet. */
    @JsonProperty("Pending")
    PENDING,
    /** The first replicas are starting, or a new revision is rolling out. */
    @JsonProperty("Deploying")
    DEPLOYING,
    /** Every desired replica of the current revision is ready. */
    @JsonProperty("Serving")
    SERVING,
    /** Some desired replicas are not ready. */
    @JsonProperty("Degraded")
    DEGRADED,
    /** Replicas are terminating because the application was stopped. */
    @JsonProperty("Stopping")
    STOPPING,
    /** The application is stopped or scaled to zero. */
    @JsonProperty("Stopped")
    STOPPED,
    /** No replica serves, and none will without a change. */
    @JsonProperty("Failed")
    FAILED
}
