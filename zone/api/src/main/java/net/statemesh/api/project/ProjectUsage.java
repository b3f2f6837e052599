// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.project;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.kubernetes.api.model.Quantity;

/** The resources that a project currently reserves. */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record ProjectUsage(
        @JsonPropertyDescription("Sum of CPU requests, in cores.")
        Quantity cpu,

        @JsonPropertyDescription("Sum of memory requests, in bytes.")
        Quantity memory,

        @JsonPropertyDescription("Number of pods.") Integer pods,
        @JsonPropertyDescription("Number of applications.") Integer applications) {}
