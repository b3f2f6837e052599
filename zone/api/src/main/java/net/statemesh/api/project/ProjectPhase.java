// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.project;

import com.fasterxml.jackson.annotation.JsonProperty;

/** A one-word summary of a project's state. */
public enum ProjectPhase {
    @JsonProperty("Pending")
    PENDING,
    @JsonProperty("Ready")
    READY,
    @JsonProperty("Failed")
    FAILED,
    @JsonProperty("Deleting")
    DELETING
}
