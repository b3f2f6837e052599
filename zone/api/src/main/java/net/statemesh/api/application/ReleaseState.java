// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The lifecycle state of a release. */
public enum ReleaseState {
    @JsonProperty("RollingOut")
    ROLLING_OUT,
    @JsonProperty("Serving")
    SERVING,
    /** Another release replaced it, which after a rollback is an earlier one. */
    @JsonProperty("Superseded")
    SUPERSEDED,
    /** Its replicas did not become ready, or its release command failed. */
    @JsonProperty("RolledBack")
    ROLLED_BACK
}
