// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.project;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How a project's pods are isolated from their nodes. */
public enum ProjectIsolation {
    @JsonProperty("None")
    NONE,
    @JsonProperty("Auto")
    AUTO,
    @JsonProperty("UserNamespace")
    USER_NAMESPACE,
    @JsonProperty("Sandbox")
    SANDBOX
}
