// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.project;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.Optional;
import net.statemesh.api.ApiGroup;
import org.jspecify.annotations.Nullable;

/** An administrator's decision to stop a project. */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record Suspension(
        @JsonPropertyDescription("Explanation that the project's members see.") @Required @Size(min = 1, max = 500)
        String reason,

        @JsonPropertyDescription("Time of the suspension, in RFC 3339.") @Size(max = 40) @Nullable
        String since) {
    /** The grace period of the project's pods. With 0, a pod would leave the API before its node has stopped it. */
    public static final long GRACE_SECONDS = 1;

    /** Marks a Job's pod whose termination does not count as a failure. */
    public static final String POD_ANNOTATION = ApiGroup.GROUP + "/suspended";

    public static Optional<Suspension> of(@Nullable Project project) {
        return Optional.ofNullable(project).map(Project::getSpec).map(ProjectSpec::suspension);
    }
}
