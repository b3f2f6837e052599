// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.project;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.kubernetes.api.model.Quantity;
import org.jspecify.annotations.Nullable;

/**
 * Upper limits for a whole project. An absent value means no limit. Only the CLI applies {@code ProjectValidation} to
 * it.
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
@JsonIgnoreProperties(ignoreUnknown = true)
public record ProjectQuota(
        @JsonPropertyDescription("Maximum sum of CPU requests, in cores.") @Nullable
        Quantity cpu,

        @JsonPropertyDescription("Maximum sum of memory requests, in bytes.") @Nullable
        Quantity memory,

        @JsonPropertyDescription("Maximum number of pods.") @Min(0) @Max(100_000) @Nullable
        Integer pods,

        @JsonPropertyDescription("Maximum number of applications.") @Min(0) @Max(100_000) @Nullable
        Integer applications,

        @JsonPropertyDescription(
                "Bandwidth limit of each pod in bits per second, in each direction. A change applies to new pods.")
        @Nullable
        Quantity bandwidth,

        @JsonPropertyDescription("Maximum size of volumes, their snapshots and deleted volumes, in bytes.") @Nullable
        Quantity storage,

        @JsonPropertyDescription("Maximum size of the images in the zone's registry, in bytes.") @Nullable
        Quantity images,

        @JsonPropertyDescription("Maximum size of containers' files and logs on each node, in bytes.") @Nullable
        Quantity ephemeralStorage,

        @JsonPropertyDescription("Maximum size of the API objects in etcd, in bytes.") @Nullable
        Quantity apiObjects) {

    public static final ProjectQuota NONE = new ProjectQuota(null, null, null, null);

    /** Creates a quota without limits on images, ephemeral storage and API objects. */
    public ProjectQuota(
            @Nullable Quantity cpu,
            @Nullable Quantity memory,
            @Nullable Integer pods,
            @Nullable Integer applications,
            @Nullable Quantity bandwidth,
            @Nullable Quantity storage) {
        this(cpu, memory, pods, applications, bandwidth, storage, null, null, null);
    }

    /** Creates a quota without a limit on storage. */
    public ProjectQuota(
            @Nullable Quantity cpu,
            @Nullable Quantity memory,
            @Nullable Integer pods,
            @Nullable Integer applications,
            @Nullable Quantity bandwidth) {
        this(cpu, memory, pods, applications, bandwidth, null);
    }

    /** Creates a quota without limits on bandwidth and storage. */
    public ProjectQuota(
            @Nullable Quantity cpu, @Nullable Quantity memory, @Nullable Integer pods, @Nullable Integer applications) {
        this(cpu, memory, pods, applications, null);
    }

    /** Returns whether the project's applications compete with each other for this quota. */
    public boolean limitsWorkloads() {
        return cpu != null || memory != null || pods != null || applications != null;
    }
}
