// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The lifecycle state of a replica. */
public enum ReplicaState {
    /** Not scheduled yet. */
    @JsonProperty("Pending")
    PENDING,
    /** Scheduled, and pulling its image, running init containers or starting. */
    @JsonProperty("Starting")
    STARTING,
    /** Receiving requests. */
    @JsonProperty("Ready")
    READY,
    /** Running, but not ready. */
    @JsonProperty("NotReady")
    NOT_READY,
    /** Exiting with an error repeatedly. */
    @JsonProperty("CrashLooping")
    CRASH_LOOPING,
    /** Terminating. */
    @JsonProperty("Stopping")
    STOPPING,
    /** Terminated permanently, and being replaced. */
    @JsonProperty("Failed")
    FAILED,
    /** Its node is not reporting. */
    @JsonProperty("Unknown")
    UNKNOWN
}
