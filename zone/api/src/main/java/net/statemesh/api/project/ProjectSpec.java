// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.project;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Pattern;
import io.fabric8.generator.annotation.Size;
import net.statemesh.api.application.Priority;
import org.jspecify.annotations.Nullable;

/**
 * The desired state of a project. The administrator sets {@code highestPriority}, because it decides who may preempt
 * others. Pass {@code owner} through {@code UserNames.canonical} before comparing it.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record ProjectSpec(
        @JsonPropertyDescription("Human-readable name of the project.") @Size(max = 100) @Nullable
        String displayName,

        @JsonPropertyDescription("Kind of nodes that the project's applications run on.") @Default("CLOUD")
        Profile profile,

        @JsonPropertyDescription("Resource limits of the whole project. An absent limit means no limit.") @Nullable
        ProjectQuota quota,

        @JsonPropertyDescription("Highest priority that its applications may have. High can preempt other replicas.")
        @Default("Normal")
        Priority highestPriority,

        @JsonPropertyDescription(
                "User name or wallet address of the owner. Without it, only administrators have access.")
        @Size(min = 1, max = 253)
        @Nullable
        String owner,

        @JsonPropertyDescription(
                "Isolation of new pods from their nodes. Auto uses user namespaces where nodes support them. Absent means Auto, or None for a project of an earlier release.")
        @Nullable
        ProjectIsolation isolation,

        @JsonPropertyDescription("Stops the project's workloads, routes and buckets, and keeps its data.") @Nullable
        Suspension suspension,

        @JsonPropertyDescription(
                "Lowest trust tier of the nodes that may run the project's pods and read their Secrets: vouched, measured or probation. Absent means vouched.")
        @Pattern("^(vouched|measured|probation)$")
        @Nullable
        String minimumTrust) {
    public ProjectSpec {
        profile = profile == null ? Profile.CLOUD : profile;
        highestPriority = highestPriority == null ? Priority.NORMAL : highestPriority;
    }

    public ProjectSpec(
            @Nullable String displayName,
            Profile profile,
            @Nullable ProjectQuota quota,
            Priority highestPriority,
            @Nullable String owner) {
        this(displayName, profile, quota, highestPriority, owner, null, null);
    }

    public ProjectSpec(
            @Nullable String displayName,
            Profile profile,
            @Nullable ProjectQuota quota,
            Priority highestPriority,
            @Nullable String owner,
            @Nullable ProjectIsolation isolation,
            @Nullable Suspension suspension) {
        this(displayName, profile, quota, highestPriority, owner, isolation, suspension, null);
    }

    ProjectSpec withQuota(ProjectQuota other) {
        return new ProjectSpec(
                displayName, profile, other, highestPriority, owner, isolation, suspension, minimumTrust);
    }

    public ProjectSpec withDefaultIsolation(ProjectIsolation other) {
        return isolation != null
                ? this
                : new ProjectSpec(displayName, profile, quota, highestPriority, owner, other, suspension, minimumTrust);
    }

    public static ProjectSpec ownedBy(@Nullable String owner) {
        return new ProjectSpec(null, Profile.CLOUD, null, Priority.NORMAL, owner);
    }
}
