// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.run;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The lifecycle state of a run. */
public enum RunPhase {
    @JsonProperty("Pending")
    PENDING,
    @JsonProperty("Running")
    RUNNING,
    @JsonProperty("Succeeded")
    SUCCEEDED,
    @JsonProperty("Failed")
    FAILED;

    public boolean isOver() {
        return this == SUCCEEDED || this == FAILED;
    }
}
