// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.application;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** A command that runs to completion with an application's first container, separately from the replicas. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record Task(
        @Required
        @Size(min = 1)
        @JsonPropertyDescription("The command, which replaces the image's entrypoint and arguments.")
        List<String> command,

        @Min(1) @Max(MAX_TIMEOUT_SECONDS) @Default("3600") @JsonPropertyDescription("Maximum run time in seconds.")
        Integer timeoutSeconds) {
    public static final int DEFAULT_TIMEOUT_SECONDS = 3_600;
    public static final int MAX_TIMEOUT_SECONDS = 30 * 86_400;

    public Task {
        command = Absent.list(command);
        timeoutSeconds = Absent.or(timeoutSeconds, DEFAULT_TIMEOUT_SECONDS);
    }

    public static Task of(String... command) {
        return new Task(List.of(command), DEFAULT_TIMEOUT_SECONDS);
    }
}
