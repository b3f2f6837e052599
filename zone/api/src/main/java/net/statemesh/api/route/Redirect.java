// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.route;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import org.jspecify.annotations.Nullable;

/** Sends every visitor elsewhere; no replica is asked. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record Redirect(
        @Required @JsonPropertyDescription("A URL or a path; what follows the entrypoint's path is added to it.")
        String to,

        @JsonPropertyDescription("301, 302, 303, 307 or 308; absent: 307, which browsers do not remember.") @Nullable
        Integer status) {}
